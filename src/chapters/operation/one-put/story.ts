// The narration of a put's whole life, and of a put that is acknowledged before a disaster.

import { letterOf } from '../../../kit/draw/nodes.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { msText } from '../../../kit/worlds/time.ts';
import type { PutAction, PutState } from './scenario.ts';
import type { PutEvent } from './world.ts';

type PutPassage = Passage<PutAction, PutState, PutEvent>;

export function narrate(passage: PutPassage): StepDrafts {
  return passage.action.do === 'put' ? narrateLife(passage) : narrateDisaster(passage);
}

function narrateLife(passage: PutPassage): StepDrafts {
  const { began, files } = passage.after;
  const { majority = 0, done = 0, group = 0, table = 0, merge = 0 } = began;
  const answer = passage.find('put.answer');
  const deleted = (use: string) =>
    passage.all('put.delete').findLast(({ event }) => event.use === use);
  const [flushed, compacted] = [deleted('store log'), deleted('table')];
  const isEarly = done < group ? ', before any storage server has synced the put' : '';
  return [
    {
      caption: `The coordinators append the put to their logs, and a majority has synced it after ${msText(majority)}.`,
      until: passage.find('put.commit'),
      focus: 'raft-log',
    },
    answer && {
      caption: `The acknowledgment arrives after ${msText(done)}${isEarly}.`,
      at: answer,
      focus: 'client',
    },
    flushed && {
      caption: `The storage servers sync it after ${msText(group)}, and flush it to tables after ${msText(table)}.`,
      until: flushed,
      focus: 'tables',
    },
    compacted && {
      caption: `After ${msText(merge)}, compaction rewrites it into a merged table on each server.`,
      until: compacted,
      focus: 'tables',
    },
    {
      caption: `The put ends up in ${files} files, but the client waited only for the coordinators’ logs. The other copies can be rebuilt from those logs.`,
      focus: 'raft-log',
    },
  ];
}

function narrateDisaster(passage: PutPassage): StepDrafts {
  const answer = passage.find('flag.answer');
  const disaster = passage.find('flag.disaster');
  if (!answer || !disaster) return [];
  const focus = `place-${answer.event.piece}`;
  const { nowTicks, copies } = passage.stateAfter(answer);
  const synced = copies.filter(({ layer, status }) => layer === 'raft log' && status === 'durable');
  const isLost = passage.after.found === 'nothing';
  return [
    {
      caption: `You acknowledge the write after ${msText(nowTicks)}, when ${synced.length} of the 3 coordinators ${synced.length === 1 ? 'has' : 'have'} synced it.`,
      at: answer,
      focus,
    },
    {
      caption: `${letterOf(disaster.event.leader)} is destroyed with its disk. The others lose power, and keep only what they had synced.`,
      at: disaster,
      focus,
    },
    {
      caption: isLost
        ? sentence`The acknowledged write is ${{ concept: 'lost' }}, because no surviving coordinator had synced it.`
        : 'Another client finds the write, because a surviving coordinator had synced it.',
      focus,
      motionMs: 0,
    },
  ];
}
