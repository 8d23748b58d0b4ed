// Captions for the events of the leveled and tiered stores.

import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { capitalize, sizeText } from '../../../kit/ui/format.ts';
import { captionOfStore } from '../../../kit/worlds/store/caption.ts';
import type { TreesState } from './projection.ts';
import { type ClientEvent, POLICIES, type TreesEvent } from './world.ts';

export function captionOfTrees({ event, node }: Recorded<TreesEvent>, state: TreesState): Caption {
  const policy = POLICIES[node - 1];
  const caption = event.type.startsWith('client.')
    ? captionOfClient(event as ClientEvent, state)
    : captionOfStore(event as EngineEvent);
  return policy ? [`${capitalize(policy)}: `, ...caption] : caption;
}

function captionOfClient(event: ClientEvent, { points, batches }: TreesState): Caption {
  switch (event.type) {
    case 'client.open':
      return [
        `Compaction starts at ${event.runs} runs, level 1 holds ${sizeText(event.levelBytes)}, the fanout is ${event.fanout}, and tables hold ${sizeText(event.tableBytes)}.`,
      ];
    case 'client.batch':
      return event.range
        ? ['The client deletes the middle half of the keys with one range delete.']
        : [
            `The client writes a batch of ${event.puts} puts${event.deletes > 0 ? ` and ${event.deletes} deletes` : ''}.`,
          ];
    case 'client.measure': {
      const { leveled, tiered } = points.at(-1) ?? {};
      return [
        `After batch ${batches}, write amplification is ${factor(leveled?.write)} for the leveled store and ${factor(tiered?.write)} for the tiered store.`,
      ];
    }
    case 'client.snapshot':
      return [
        `The client takes a snapshot at sequence number ${event.sequence}. Compaction must keep the entries that the snapshot sees.`,
      ];
    case 'client.release':
      return ['The snapshot is released, so compaction can drop the entries that only it needed.'];
    case 'client.verify':
      return [`The client reads all ${event.keys} keys. `, ...lossOf(event.wrong)];
  }
}

export function lossOf(wrongKeys: number): Caption {
  return wrongKeys === 0
    ? [{ concept: 'durable', text: 'Nothing is lost.' }]
    : [{ concept: 'lost', text: `${wrongKeys} are wrong.` }];
}

/** Formats an amplification factor such as `3.2`, or a dash if it is undefined. */
export function factor(value: number | undefined): string {
  return value === undefined ? '–' : String(Number(value.toFixed(value < 10 ? 2 : 1)));
}
