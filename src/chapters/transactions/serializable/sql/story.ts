// The steps of the conflict figures, and the descriptions of their events.

import type { Descriptions } from '../../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../../kit/play/steps.ts';
import type { Caption } from '../../../../kit/text/caption.ts';
import { plural } from '../../../../kit/text/format.ts';
import { code, sentence } from '../../../../kit/text/sentence.ts';
import { SQL_EVENTS } from '../../../../systems/sql/descriptions.ts';
import type { ReadEvent } from '../../../../systems/sql/events.ts';
import { overlaps, type RaceState, writtenOrders } from './state.ts';
import type { RaceEvent } from './world.ts';

export const RACE_EVENTS: Descriptions<RaceEvent, RaceState> = {
  ...SQL_EVENTS,
  'race.begin': ({ race: { columns } }) =>
    columns.length === 0
      ? 'The orders are stored in the order of their IDs, and have no other index.'
      : sentence`The orders have an index on ${code(columns.join(', '))}.`,
  'race.commit'({ who, conflict }, { state }) {
    if (conflict) return abortCaption(state);
    return who === 'Bob'
      ? 'Bob commits first, so nothing that he read can have changed.'
      : sentence`Both transactions are ${{ concept: 'committed' }}, because Bob wrote nothing inside the ranges that Ann read.`;
  },
};

export function narrate(passage: Passage<unknown, RaceState, RaceEvent>): StepDrafts {
  const { after } = passage;
  const [bobCommits, annCommits] = passage.all('race.commit');
  const read = passage.find('sql.read');
  const write = passage.find('sql.write');
  return [
    read && {
      caption: readCaption(read.event),
      from: read,
      at: read,
      focus: read.event.source.kind,
    },
    write && {
      caption: `${write.event.who} writes ${writtenOrders(write.event.writes)}, but has not committed yet.`,
      at: write,
      focus: 'Ann',
    },
    {
      caption: `Meanwhile, Bob writes ${writtenOrders(after.Bob.writes)}, and commits first.`,
      phrase: 'Meanwhile, Bob runs his whole transaction',
      at: bobCommits,
      focus: 'Bob',
    },
    passage.stepAt(annCommits, 'Ann'),
  ];
}

function readCaption({ who, source, keyCount }: ReadEvent): Caption {
  return source.kind === 'index'
    ? [`${who} reads one range of the index, which has ${plural(keyCount, 'entry', 'entries')}.`]
    : [`${who} reads all ${keyCount} orders, because no index can find the matching ones.`];
}

function abortCaption(state: RaceState): Caption {
  const writes = overlaps(state);
  const where = writes.some(({ source }) => source.kind === 'table') ? 'table' : 'index';
  return sentence`${{ concept: 'corrupt', text: 'Ann aborts' }}, because Bob wrote ${writtenOrders(writes)} inside the range of the ${where} that she read.`;
}
