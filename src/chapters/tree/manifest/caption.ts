// Captions for the events of the manifest figure.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { plural } from '../../../kit/ui/format.ts';
import { bytesOf } from '../../../kit/worlds/projections/files.ts';
import { editsIn } from './files.ts';
import type { ManifestState } from './projection.ts';
import { editText } from './view.ts';
import type { LeftoverReason, ManifestEvent } from './world.ts';

export function captionOfManifest(
  { event }: Recorded<ManifestEvent>,
  state: ManifestState,
): Caption {
  switch (event.type) {
    case 'client.fill':
      return [`The client writes ${event.keys.length} keys and requests a flush.`];
    case 'client.scan':
      return [
        `A scan begins and pins ${plural(event.tables.length, 'table')}, even if the version changes.`,
      ];
    case 'client.scan-end':
      return [`The scan has read ${event.keys} keys and releases its tables.`];
    case 'client.check':
      return checked(event);
    case 'file.create':
    case 'file.append':
    case 'file.sync':
    case 'file.durable':
    case 'file.delete':
      return ofFile(event, state);
    case 'directory.sync':
      return ['The store syncs the directory to persist file creations and deletions.'];
    case 'directory.durable':
      return [
        'The directory is ',
        { concept: 'durable' },
        ', so new files will survive a crash and deleted files will not reappear.',
      ];
    case 'power.cut':
      return ['The power fails, and everything in memory is lost.'];
    case 'power.file':
      return survived(event);
    case 'power.restored':
      return ['Power is restored. Only the files on disk remain.'];
    default:
      return ofStore(event, state);
  }
}

type FileEvent = EventOf<
  'file.create' | 'file.append' | 'file.sync' | 'file.durable' | 'file.delete'
>;

function ofFile(event: FileEvent, state: ManifestState): Caption {
  const name = { code: event.file };
  switch (event.type) {
    case 'file.create':
      return [
        name,
        ` is created as ${kindOf(event.file)}. Its directory entry is still `,
        { concept: 'volatile' },
        '.',
      ];
    case 'file.append':
      return appended(event, state);
    case 'file.sync':
      return ['The store requests an fsync of ', name, '.'];
    case 'file.durable':
      return [`The ${event.durableBytes} bytes of `, name, ' are ', { concept: 'durable' }, '.'];
    case 'file.delete':
      return [name, ' is deleted, but it can reappear until the directory is synced.'];
  }
}

function appended({ file, offset, bytes }: EventOf<'file.append'>, state: ManifestState): Caption {
  const name = { code: file };
  const stored = state.files.files.findLast((each) => each.name === file);
  const edits = stored ? editsIn(file, bytesOf(stored)) : [];
  const last = edits.at(-1);
  if (last === undefined || last.offset < offset)
    return [
      `${bytes.length} bytes are appended to `,
      name,
      ' and are still ',
      { concept: 'volatile' },
      '.',
    ];
  const said = editText(last.edit, edits.length - 1);
  return [
    'An edit is appended to ',
    name,
    ': ',
    { code: said },
    `. Its ${bytes.length} bytes are still `,
    { concept: 'volatile' },
    '.',
  ];
}

function kindOf(file: string): string {
  if (file.endsWith('.sst')) return 'a table';
  if (file.endsWith('.wal')) return 'a log';
  return file.endsWith('.man') ? 'a manifest' : 'a superblock';
}

function survived({ file, outcome, durableBytes }: EventOf<'power.file'>): Caption {
  const name = { code: file };
  if (outcome === 'vanished')
    return [name, ' is ', { concept: 'lost' }, ' because its directory entry was not durable.'];
  if (outcome === 'returned') return [name, ' reappears because its deletion was not durable.'];
  return [name, ` keeps its ${durableBytes} durable bytes, plus any others that reached the disk.`];
}

/** Labels for the reasons, whose values are recorded in the trace. */
const REASONS: Readonly<Record<LeftoverReason, string>> = {
  'it was never part of a version': 'never part of a version',
  'a version has dropped it': 'removed from the version',
  'no superblock names it': 'not referenced by a superblock',
  'a newer manifest counts': 'replaced by a newer manifest',
  'its writes are in tables': 'already flushed',
};

function checked({
  keys,
  wrong,
  leftovers,
}: Extract<ManifestEvent, { type: 'client.check' }>): Caption {
  const read: Caption =
    wrong === 0
      ? [keys === 0 ? 'The database is empty. ' : `All ${keys} keys read back correctly. `]
      : [{ concept: 'lost', text: `${wrong} of ${keys} keys are wrong. ` }];
  if (leftovers.length === 0) return [...read, 'No files are left over.'];
  const groups = [...new Set(leftovers.map(({ why }) => why))].map((reason) => {
    const files = leftovers.filter(({ why }) => why === reason).map(({ file }) => file);
    return `${files.join(', ')} (${REASONS[reason]})`;
  });
  return [...read, `Left over: ${groups.join('; ')}.`];
}

function ofStore(event: ManifestEvent, state: ManifestState): Caption {
  switch (event.type) {
    case 'store.open.begin':
      return ['The store starts to open and has to determine which files are live.'];
    case 'superblock.read':
      return event.valid
        ? [
            `Superblock ${event.slot} is valid. It has generation ${event.generation} and points to manifest ${event.manifest}.`,
          ]
        : [`Superblock ${event.slot} is not valid, so the store ignores it.`];
    case 'manifest.load':
      return [
        `The store replays manifest ${event.manifest}: ${plural(event.edits, 'edit')}, resulting in ${plural(event.tables.length, 'table')}.`,
      ];
    case 'store.open.end':
      return ['The store is open. Opening doesn’t write or delete any files.'];
    case 'manifest.create':
      return [
        `The first edit since the store opened starts a new manifest, number ${event.manifest}.`,
      ];
    case 'superblock.write':
      return [
        `Superblock ${event.slot} now points to manifest ${event.manifest}, with generation ${event.generation}. This write switches manifests.`,
      ];
    case 'manifest.edit':
      return edited(event);
    case 'store.flush.begin':
      return ['The store flushes the memtable to table ', { code: String(event.table) }, '.'];
    case 'table.create':
      return [
        'Table ',
        { code: String(event.table) },
        ' is created, but it isn’t part of the database yet.',
      ];
    case 'table.finish':
      return [
        `Table ${event.table} is complete, with ${event.entries} entries. No edit references it yet.`,
      ];
    case 'store.flush.end':
      return ['The flush is complete, so the memtable’s log is obsolete.'];
    case 'compaction.begin':
      return [
        `A compaction starts merging tables ${event.inputs.join(', ')} into level ${event.outputLevel}. It doesn’t modify its inputs.`,
      ];
    case 'compaction.end':
      return [
        `The compaction is complete. It read ${event.entriesIn} entries and wrote ${event.entriesOut}.`,
      ];
    case 'store.obsolete':
      return obsolete(event.file, state);
    case 'store.close':
      return ['The store closes without writing anything.'];
    default:
      return [event.type];
  }
}

function edited({ added, removed, logNumber }: EventOf<'manifest.edit'>): Caption {
  if (added.length + removed.length === 0) return ['The manifest now records an empty version.'];
  const out = removed.length > 0 ? ` and removes tables ${removed.join(', ')}` : '';
  return [
    `The edit is durable, so it takes effect: it adds table ${added.join(', ')}${out}. Logs before ${logNumber} are obsolete.`,
  ];
}

function obsolete(file: string, { isScanning }: ManifestState): Caption {
  const scan = isScanning && file.endsWith('.sst') ? ' and no scan is reading the file' : '';
  return [
    { code: file },
    ` can be deleted, because the edit that made it obsolete is durable${scan}.`,
  ];
}
