// Captions for the events of the leveled and tiered stores.

import type { EngineEvent, EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { SideState, TreesState } from './projection.ts';
import { type ClientEvent, POLICIES, type Setup, type TreesEvent, tableNumber } from './world.ts';

const NAMES = ['the client', 'leveled', 'tiered'] as const;

export function captionOfTrees({ event, node }: Recorded<TreesEvent>, state: TreesState): Caption {
  const policy = POLICIES[node - 1];
  const side = policy === undefined ? undefined : state[policy];
  const who = `${(NAMES[node] ?? '').replace(/^./, (first) => first.toUpperCase())}: `;
  if (event.type.startsWith('client.')) return ofClient(event as ClientEvent, who, state);
  return [who, ...captionOfStore(event as EngineEvent, side)];
}

function ofClient(event: ClientEvent, who: string, state: TreesState): Caption {
  switch (event.type) {
    case 'client.open':
      return [opened(event)];
    case 'client.batch':
      return event.range
        ? ['The client deletes the middle half of the keys from both stores with one range delete.']
        : [
            `The client writes a batch to both stores: ${event.puts} puts${event.deletes > 0 ? `, ${event.deletes} deletes` : ''}.`,
          ];
    case 'client.measure': {
      const point = state.points.at(-1);
      return [
        `After batch ${state.batches}, write amplification is ${factor(point?.leveled.write)} for the leveled store and ${factor(point?.tiered.write)} for the tiered store.`,
      ];
    }
    case 'client.snapshot':
      return [
        `The client takes a snapshot at sequence number ${event.sequence}. Compaction must keep the entries that the snapshot sees.`,
      ];
    case 'client.release':
      return ['The snapshot is released, so compaction can drop the entries that only it needed.'];
    case 'client.verify':
      return event.wrong === 0
        ? [
            who,
            `the client reads and verifies all ${event.keys} keys. `,
            { concept: 'durable', text: 'Nothing is lost.' },
          ]
        : [
            who,
            `of ${event.keys} keys, `,
            { concept: 'lost', text: `${event.wrong} are wrong` },
            '.',
          ];
  }
}

function opened({ runs, fanout, levelBytes, tableBytes }: Setup): string {
  return `Both stores open. Compaction starts at ${runs} runs, level 1 holds ${levelBytes / 1024} KiB, the fanout is ${fanout}, and tables hold ${tableBytes / 1024} KiB.`;
}

/** Returns the caption of a store's event, without the store's name in front. */
export function captionOfStore(event: EngineEvent, side?: SideState): Caption {
  switch (event.type) {
    case 'store.open.begin':
      return ['the store opens.'];
    case 'manifest.load':
      return [
        `the manifest lists ${plural(event.tables.length, 'table')}. Any other table files are garbage.`,
      ];
    case 'store.flush.begin':
      return [
        'the memtable is full, so it is flushed to table ',
        { code: String(event.table) },
        '.',
      ];
    case 'store.flush.end':
      return [`the flush finishes after writing ${event.size} bytes.`];
    case 'table.finish':
      return finished(event, side);
    case 'manifest.edit':
      return edited(event);
    case 'compaction.begin':
      return begun(event);
    case 'compaction.move':
      return [
        'table ',
        { code: String(event.table) },
        ` overlaps nothing in level ${event.outputLevel}, so it moves there without being rewritten.`,
      ];
    case 'compaction.end':
      return [
        `the compaction read ${event.entriesIn} entries and kept ${event.entriesOut}, writing ${event.bytesOut} bytes.`,
      ];
    case 'compaction.abandon':
      return ['the compaction is abandoned. Its inputs remain in use.'];
    case 'store.stall':
      return stalled(event);
    case 'store.obsolete':
      return obsolete(event.file);
    case 'power.cut':
      return ['the power fails, and everything in memory is lost.'];
    default:
      return [event.type];
  }
}

function finished({ table, entries, size }: EventOf<'table.finish'>, side?: SideState): Caption {
  const isOutput = side?.tree.compaction?.outputs.includes(table) === true;
  return [
    'table ',
    { code: String(table) },
    ` is complete (${entries} entries, ${size} bytes). Until the manifest lists it, it is `,
    { concept: 'volatile', text: 'pending' },
    isOutput ? ', and reads still use the inputs.' : '.',
  ];
}

function edited({ added, removed }: EventOf<'manifest.edit'>): Caption {
  if (removed.length === 0 && added.length === 0) return ['the manifest is updated.'];
  const out = removed.length > 0 ? `removes ${plural(removed.length, 'table')} and ` : '';
  return [
    `one atomic manifest edit ${out}adds ${plural(added.length, 'table')}. The change takes effect now.`,
  ];
}

function begun({ inputs, outputLevel, reason, score }: EventOf<'compaction.begin'>): Caption {
  // A manual compaction has no score.
  const cause =
    reason === 'asked for' ? 'manual compaction' : `${reason} (score ${factor(score / 100)})`;
  return [
    `${cause}. Merging ${plural(inputs.length, 'table')} into level ${outputLevel}: `,
    { code: inputs.join(' ') },
    '.',
  ];
}

function stalled({ verdict, runs }: EventOf<'store.stall'>): Caption {
  const what =
    verdict === 'stop'
      ? 'The writer must compact until there are fewer.'
      : 'The writer must do some compaction work first.';
  return [
    { concept: 'current', text: verdict },
    `: ${plural(runs, 'run')} have accumulated. ${what}`,
  ];
}

function obsolete(file: string): Caption {
  const number = tableNumber(file);
  if (number === undefined) return [{ code: file }, ' is no longer needed, so it is deleted.'];
  return ['table ', { code: String(number) }, ' is no longer in use, so its file is deleted.'];
}

/** Formats an amplification factor such as `3.2`, or a dash if it is undefined. */
export function factor(value: number | undefined): string {
  return value === undefined ? '–' : String(Number(value.toFixed(value < 10 ? 2 : 1)));
}
