// Captions for the events of a store's flushes, compactions and restarts.

import type { EngineEvent, EventOf } from '../../engine.ts';
import type { Caption } from '../../play/caption.ts';
import { listText, plural } from '../../ui/format.ts';

/** A longer list of tables is replaced by its length. */
const LISTED_MAX = 4;

/** Names a set of tables: "table 9", "tables 4, 6 and 8", "12 tables". */
export function tablesText(numbers: readonly number[]): string {
  if (numbers.length === 0 || numbers.length > LISTED_MAX)
    return `${numbers.length || 'no'} tables`;
  return `${numbers.length === 1 ? 'table' : 'tables'} ${listText(numbers.toSorted((a, b) => a - b))}`;
}

export function captionOfStore(event: EngineEvent): Caption {
  switch (event.type) {
    case 'store.open.begin':
      return ['The store starts to open, with nothing in memory.'];
    case 'manifest.load':
      return [`The manifest lists ${tablesText(event.tables)}. Any other table files are garbage.`];
    case 'store.flush.begin':
      return [`The store starts flushing memtable ${event.memtable} to table ${event.table}.`];
    case 'table.create':
      return [`Table ${event.table} is created, but it isn’t part of the database yet.`];
    case 'table.finish':
      return [
        `Table ${event.table} is complete (${plural(event.entries, 'entry', 'entries')}, ${event.size} bytes). Until the manifest lists it, it is `,
        { concept: 'volatile', text: 'pending' },
        '.',
      ];
    case 'manifest.edit':
      return [editText(event)];
    case 'store.flush.end':
      return [`The flush is complete, so memtable ${event.memtable} and its log are obsolete.`];
    case 'compaction.begin':
      return [
        `A compaction takes ${tablesText(event.inputs)} into level ${event.outputLevel}. ${causeText(event)}`,
      ];
    case 'compaction.move':
      return [
        `Table ${event.table} overlaps nothing in level ${event.outputLevel}, so it moves there without being rewritten.`,
      ];
    case 'compaction.end':
      return [
        `The compaction read ${event.entriesIn} entries and kept ${event.entriesOut}, writing ${event.bytesOut} bytes.`,
      ];
    case 'compaction.abandon':
      return ['The compaction is abandoned. Its inputs remain in use.'];
    case 'store.stall':
      return [
        { concept: 'current', text: event.verdict },
        `: ${plural(event.runs, 'run')} have accumulated, so the writer must compact `,
        event.verdict === 'stop' ? 'until there are fewer.' : 'a slice first.',
      ];
    case 'store.obsolete':
      return [{ code: event.file }, ' is no longer needed, so it is deleted.'];
    case 'power.cut':
      return ['The power fails, and everything in memory is lost.'];
    case 'power.file':
      return survivalOf(event);
    case 'power.restored':
      return ['Power is restored. Only the files on disk remain.'];
    default:
      return [event.type];
  }
}

function editText({ added, removed }: EventOf<'manifest.edit'>): string {
  if (added.length + removed.length === 0) return 'The manifest records an empty database.';
  if (added.some((table) => removed.includes(table)))
    return `A manifest edit assigns ${tablesText(added)} to another level.`;
  const removal = removed.length > 0 ? ` and removes ${tablesText(removed)}` : '';
  return `One atomic manifest edit adds ${tablesText(added)}${removal}.`;
}

/** A manual compaction has no score. */
function causeText({ reason, score }: EventOf<'compaction.begin'>): string {
  return reason === 'asked for' ? 'It is manual.' : `Reason: ${reason} (score ${score / 100}).`;
}

function survivalOf({ file, outcome, durableBytes }: EventOf<'power.file'>): Caption {
  const name = { code: file };
  if (outcome === 'vanished')
    return [name, ' is ', { concept: 'lost' }, ' because its directory entry was not durable.'];
  if (outcome === 'returned') return [name, ' reappears because its deletion was not durable.'];
  return [name, ` keeps its ${durableBytes} durable bytes, plus any others that reached the disk.`];
}
