// The steps and captions of the conflict figures.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import type { ReadEvent } from '../../../kit/worlds/sql/events.ts';
import { ordersText, overlaps, type RaceState } from './state.ts';
import type { RaceEvent } from './world.ts';

export function narrate(passage: Passage<unknown, RaceState, RaceEvent>): StepDrafts {
  const { after } = passage;
  const [bobCommits, annCommits] = passage.all('race.commit');
  const read = passage.find('sql.read');
  const write = passage.find('sql.write');
  return [
    read && { caption: readCaption(read.event), until: read, focus: read.event.source.kind },
    write && { caption: caption(write, after), at: write, focus: 'Ann' },
    {
      caption: `Meanwhile, Bob writes ${ordersText(after.Bob.writes)}, and commits first.`,
      at: bobCommits,
      focus: 'Bob',
    },
    annCommits && {
      caption: caption(annCommits, after),
      focus: annCommits.event.conflict ? ['Ann', 'conflict'] : ['Ann', 'Bob'],
    },
  ];
}

export function caption({ event }: Recorded<RaceEvent>, state: RaceState): Caption {
  switch (event.type) {
    case 'race.begin':
      return event.race.columns.length === 0
        ? ['The orders are stored in the order of their IDs, and have no other index.']
        : ['The orders have an index on ', { code: event.race.columns.join(', ') }, '.'];
    case 'sql.read':
      return readCaption(event);
    case 'sql.write':
      return [`${event.who} writes ${ordersText(event.writes)}, but has not committed yet.`];
    case 'race.commit':
      if (event.conflict) return abortCaption(state);
      return event.who === 'Bob'
        ? ['Bob commits first, so nothing that he read can have changed.']
        : sentence`Both transactions are ${{ concept: 'committed' }}, because Bob wrote nothing inside the ranges that Ann read.`;
  }
}

function readCaption({ who, kind, source, keyCount }: ReadEvent): Caption {
  if (kind === 'get') return [`${who} looks up ${plural(keyCount, 'order')} by ID.`];
  return source.kind === 'index'
    ? [`${who} reads one range of the index, which has ${plural(keyCount, 'entry', 'entries')}.`]
    : [`${who} reads all ${keyCount} orders, because no index can find the matching ones.`];
}

function abortCaption(state: RaceState): Caption {
  const writes = overlaps(state);
  const where = writes.some(({ source }) => source.kind === 'table') ? 'table' : 'index';
  return [
    { concept: 'corrupt', text: 'Ann aborts' },
    `, because Bob wrote ${ordersText(writes)} inside the range of the ${where} that she read.`,
  ];
}
