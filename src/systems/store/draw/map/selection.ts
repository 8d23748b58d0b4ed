// A selection in the store's drawing, and the facts that its details show.

import { manifestName, parseFileName, type Span } from '../../../../kit/engine.ts';
import { capitalize, listText } from '../../../../kit/text/format.ts';
import { type Copy, type Entry, type LsmState, nameOf, type Place } from '../../lsm/state.ts';
import { short } from '../../lsm/words.ts';

/** Without a place or a file, the manifest is selected. An empty place has no entry. */
export interface Selection {
  readonly place: Place | undefined;
  readonly entry: Entry | undefined;
  /** The name of a file that is not drawn, such as a superblock or an old manifest. */
  readonly file?: string | undefined;
}

/** Selects a file by name, and its first entry for a key if it has one. */
export function selectFile(state: LsmState, name: string, key: string): Selection {
  const { kind, number } = parseFileName(name) ?? {};
  const places: readonly Place[] =
    kind === 'wal' ? state.logs : kind === 'table' ? state.tables : [];
  const place = places.find((one) => one.number === number);
  const isDrawn = place !== undefined || name === manifestName(state.manifest.number);
  const entry = place?.entries.find((one) => one.key === key && one.record !== 'lost');
  return { place, entry, file: isDrawn ? undefined : name };
}

export function titleOf({ place, file }: Selection): string {
  return place ? capitalize(nameOf(place)) : (file ?? 'Manifest');
}

/** Returns the entries among the fields of a log or a table, in order. */
export function entrySpans(spans: readonly Span[]): Span[] {
  return spans.flatMap((span) => (span.name === 'entry' ? span : entrySpans(span.children ?? [])));
}

/** Explains which of a key's copies a read uses, and why the others still exist. */
export function versionsText(copies: readonly Copy[], key: string): string {
  const newest = copies[0]?.entry;
  if (!newest) return `No version of ${short(key)} survived the power cut.`;
  const older = copies.filter(({ entry }) => entry.sequence < newest.sequence);
  const tables = older.flatMap(({ place }) => (place.kind === 'table' ? nameOf(place) : []));
  const current =
    newest.value === null
      ? `The newest version is a tombstone, so ${short(key)} is deleted.`
      : `The ${older.length > 0 ? 'newest' : 'only'} version of ${short(key)} has the sequence number ${newest.sequence}.`;
  if (tables.length > 0)
    return `${current} A table never changes, so older data stays in ${listText(tables)} until a compaction.`;
  return older.length > 0 ? `${current} Older data stays in the log until a flush.` : current;
}
