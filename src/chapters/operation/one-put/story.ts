// The narration of a put's whole life, and of a put that is acknowledged before a disaster.

import type { Descriptions, EventContext } from '../../../kit/events/description.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, nameOf } from '../../../kit/worlds/nodes.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { type FileUse, type Phase, type PutEvent, phaseOf } from './phases.ts';
import { filesOf, type PutState } from './projection.ts';
import type { PutAction } from './world.ts';

type PutPassage = Passage<PutAction, PutState, PutEvent>;

const USES: Readonly<Record<FileUse, string>> = {
  'raft log': 'its Raft log',
  'store log': 'its write-ahead log',
  table: 'a table',
  other: 'another file',
};

const when = ({ state }: EventContext<PutState>): string => `After ${msText(state.nowTicks)},`;

export const PUT_EVENTS: Descriptions<PutEvent, PutState> = {
  'put.begin': ({ key }) => sentence`Client k starts a put of the key ${code(key)}.`,
  'put.send': ({ to, sizeBytes }, at) =>
    `${when(at)} ${nameOf(at.node)} sends the put to ${letterOf(to)} in a message of ${sizeBytes} bytes.`,
  'put.write': ({ file, use, isMerge, sizeBytes }, at) =>
    sentence`${when(at)} ${at.who} writes the put to ${isMerge ? 'a compacted table' : USES[use]}, ${code(file)} (${sizeBytes} bytes). This copy is ${VOLATILE}.`,
  'put.durable': ({ file }, at) =>
    sentence`${when(at)} ${at.who} completes a sync, so the copy in ${code(file)} is ${DURABLE}.`,
  'put.delete': ({ file }, at) =>
    sentence`${when(at)} ${at.who} deletes ${code(file)}, because a newer file contains the put.`,
  'put.commit': ({ version }, at) =>
    sentence`${when(at)} ${at.who} learns that a majority has the put, so it is ${{ concept: 'committed' }} as version ${version}.`,
  'put.apply': (_, at) =>
    `${when(at)} ${at.who} applies the put to its memtable, where reads can find it.`,
  'put.answer': (_, at) =>
    `${when(at)} client k receives the acknowledgment. All later work happens in the background.`,
  'put.count': ({ files }, at) =>
    `${when(at)} a search of all disks finds your put in ${files} files. It was written ${filesOf(at.state).length} times in total.`,
  'flag.answer': (_, at) => `${when(at)} you acknowledge client k’s write.`,
  'flag.disaster': ({ leader }) =>
    `${letterOf(leader)} is destroyed with its disk. The others lose power, and keep only what they had synced.`,
  'flag.read': ({ value }, { state }) =>
    sentence`Another client reads ${code(state.key)} and finds ${value === 'nothing' ? { ...LOST, text: value } : 'the value'}.`,
};

export function narrate(passage: PutPassage): StepDrafts {
  return passage.action.do === 'answer' ? narrateDisaster(passage) : narrateLife(passage);
}

/** Returns a step for each stage that the put passes through in this action. */
function narrateLife(passage: PutPassage): StepDrafts {
  const { key, began, leader = 0 } = passage.after;
  const put = code(key);
  const after = (phase: Phase) => `After ${msText(began[phase] ?? 0)},`;
  const first = (phase: Phase) => passage.entries.find(({ event }) => phaseOf(event) === phase);
  const last = (type: 'put.durable' | 'put.delete', use: FileUse) =>
    passage.all(type).findLast(({ event }) => event.use === use);
  /** A step at the event `at`, whose code led to the first event of the phase. */
  const step = (
    phase: Phase,
    focus: StepDraft['focus'],
    caption: StepDraft['caption'],
    at = first(phase),
  ) => at && { caption, at, focus, code: { name: phase, at: first(phase) } };
  const counted = passage.find('put.count');
  return [
    step(
      'message',
      'client',
      sentence`Client k sends its put of ${put} to ${letterOf(leader)}, the leader of the coordinators, and waits.`,
    ),
    step(
      'log',
      'raft-log',
      sentence`${letterOf(leader)} appends ${put} to its Raft log. This copy is ${VOLATILE} until it is synced.`,
    ),
    step(
      'majority',
      'raft-log',
      sentence`${after('majority')} ${letterOf(leader)} learns that a majority has synced ${put}, so the put is ${{ concept: 'committed' }}.`,
    ),
    step(
      'memtable',
      ['memtable', 'store-log'],
      sentence`Each storage server applies ${put} to its memtable and its own log, without a sync.`,
      passage.all('put.apply').at(-1),
    ),
    step(
      'done',
      'client',
      sentence`${after('done')} client k receives the acknowledgment. No storage server has synced ${put} yet.`,
    ),
    step(
      'group',
      'store-log',
      sentence`${after('group')} the storage servers sync their logs, which makes ${put} ${DURABLE} there too.`,
      last('put.durable', 'store log'),
    ),
    step(
      'table',
      'table',
      sentence`${after('table')} each storage server flushes ${put} from its full memtable to a table, and deletes its log.`,
      last('put.delete', 'store log'),
    ),
    step(
      'merge',
      'compacted',
      sentence`${after('merge')} compaction rewrites ${put} into a merged table on each server, and deletes the first table.`,
      last('put.delete', 'table'),
    ),
    counted && {
      caption: sentence`One second after the put, ${counted.event.files} files contain ${put}. It was written to ${filesOf(passage.after).length} files in total.`,
      code: 'count',
      focus: ['raft-log', 'compacted'],
    },
  ];
}

function narrateDisaster(passage: PutPassage): StepDrafts {
  const answer = passage.find('flag.answer');
  if (!answer) return [];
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
    passage.stepAt('flag.disaster', focus),
    {
      caption: isLost
        ? sentence`The acknowledged write is ${LOST}, because no surviving coordinator had synced it.`
        : 'Another client finds the write, because a surviving coordinator had synced it.',
      focus,
      motionMs: 0,
    },
  ];
}
