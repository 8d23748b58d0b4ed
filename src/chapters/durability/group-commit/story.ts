// The steps of the group commit race. They follow the lower store, and a power cut may end any of them.

import type { Recorded } from '../../../kit/engine.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import {
  type GroupState,
  type LaneState,
  latenciesOf,
  longestWait,
  sizeOf,
  syncsDone,
  waitingCount,
} from './projection.ts';
import { GROUPED, type GroupAction, type GroupEvent, type Load, msText, RULES } from './world.ts';

type GroupPassage = Passage<GroupAction, GroupState, GroupEvent>;
type Entry = Recorded<GroupEvent> | undefined;
/** A step whose sentence describes the state at its end. It has no end if the power fails first. */
type Phase = Omit<StepDraft, 'caption'> & { until: Entry; describe(state: GroupState): string };

export const LANE_NAMES = ['one sync each', 'group commit'];

export function narrate(passage: GroupPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'rules') return [passage.stepAt('client.rules', 'disk')];
  if (action.do === 'cut') return passage.entries.length > 0 ? [losses(after)] : [];
  const isComplete = after.lanes.every((lane) => isDone(passage, lane));
  const steps: StepDraft[] = [];
  let reached = passage.first;
  for (const { until, describe, ...step } of phasesOf(passage, action)) {
    const end = until ? until.index + 1 : passage.end;
    if (end <= reached) continue;
    const result = isComplete ? totals(after, action) : progressIn(after);
    const caption = until && end < passage.end ? describe(passage.stateAfter(until)) : result;
    steps.push({ ...step, caption, until: end, isContinuous: true });
    reached = end;
  }
  return steps;
}

function isDone({ action }: GroupPassage, lane: LaneState): boolean {
  return latenciesOf(lane).length >= Math.max((action as Load).clients, lane.clients.length);
}

function phasesOf(passage: GroupPassage, { isImport }: Load): Phase[] {
  const own = (type: GroupEvent['type']) =>
    passage.all(type).filter(({ node }) => node === GROUPED);
  const restAfter = (entry: Entry) =>
    entry && passage.find('race.time', ({ index }) => index > entry.index);
  const { rules, lanes } = passage.after;
  const [commits, acknowledgments] = [own('store.write.begin'), own('store.write.acknowledge')];
  const doneTicks = acknowledgments[0]?.timeTicks;
  const isRotated = lanes[GROUPED].syncs.some(({ hasWrites }) => !hasWrites);
  const start: Phase = {
    name: 'Sync',
    phrase: rules.waitTicks
      ? 'The commit delay collects more writes'
      : 'The first write starts a sync',
    describe: ({ lanes }) =>
      `Each store appends to its log in the page cache, and starts a sync. The lower sync covers ${plural(sizeOf(lanes[GROUPED], 0), 'write')}.`,
    until: restAfter(commits[0]),
    motionMs: 2400,
    focus: 'cache',
    code: own('wal.sync')[0] ?? 'summary',
  };
  const queue: Phase = {
    name: 'Queue',
    phrase: 'Other writes wait for the busy disk',
    describe: ({ lanes }) =>
      `While the disk is busy with that sync, the queue grows to ${plural(waitingCount(lanes[GROUPED]), 'write')}.`,
    until: doneTicks
      ? passage.entries.findLast(({ timeTicks }) => timeTicks < doneTicks)
      : undefined,
    motionMs: 1800,
    focus: 'queue',
    code: 'waiting',
  };
  const share: Phase = {
    name: 'Share',
    phrase:
      rules.groupMax > 1
        ? 'Below, waiting writes share one sync'
        : 'The next sync serves one write',
    describe: ({ lanes }) =>
      `The next sync stores ${plural(sizeOf(lanes[GROUPED], 1), 'write')} in the lower lane, and only 1 in the upper lane.`,
    until: restAfter(acknowledgments[1]),
    motionMs: 3400,
    focus: 'second-sync',
    code: commits[1] ? { name: 'group', at: commits[1] } : 'waiting',
  };
  const race: Phase = {
    name: 'Race',
    phrase:
      rules.groupMax < RULES.groupMax
        ? 'Each sync serves a limited group'
        : 'Each lower sync takes the whole queue',
    describe: progressIn,
    until: isDone(passage, lanes[GROUPED]) ? restAfter(acknowledgments.at(-1)) : undefined,
    motionMs: 3400,
    focus: isRotated ? 'empty-sync' : 'queue',
    code: isRotated
      ? 'rotate'
      : acknowledgments[0]
        ? { name: 'acknowledge', at: own('client.answer').at(-1) }
        : 'waiting',
  };
  const finish: Phase = {
    name: 'Finish',
    phrase: 'The upper store is still syncing',
    describe: progressIn,
    until: undefined,
    motionMs: 3000,
    focus: 'totals',
    code: 'summary',
  };
  return isImport ? [start, race, finish] : [start, queue, share, race, finish];
}

export function progressIn({ lanes }: GroupState): string {
  const [alone, grouped] = lanes.map((lane) => latenciesOf(lane).length);
  return `The lower store has acknowledged ${plural(grouped as number, 'write')}, and the upper store ${alone}. Its queue still holds ${waitingCount(lanes[0])}.`;
}

/** Answers a press on a lane. */
export function statusOf(lane: LaneState): string {
  if (lane.check)
    return `This store recovered ${plural(lane.check.recovered, 'write')}, and lost ${lane.check.lost} that it had acknowledged.`;
  const queued = waitingCount(lane);
  const acknowledged = latenciesOf(lane).length;
  return `This store has acknowledged ${plural(acknowledged, 'write')} after ${plural(syncsDone(lane), 'sync')}, with ${lane.clients.length - queued - acknowledged} more in its log and ${queued} in its queue.`;
}

function totals({ rules, lanes }: GroupState, { isImport }: Load): string {
  const [aloneSyncs = 0, syncs = 0] = lanes.map(syncsDone);
  const [aloneWait, wait] = lanes.map((lane) => msText(longestWait(lane, 0)));
  const writes = lanes[0].clients.length;
  if (isImport)
    return `Committed separately, ${plural(writes, 'row')} wait for ${plural(aloneSyncs, 'sync')} and take ${aloneWait}. Together, they need ${plural(syncs, 'sync')} and ${wait}.`;
  const empty = lanes[GROUPED].syncs.filter(({ hasWrites }) => !hasWrites).length;
  if (empty > 0)
    return `Log rotation took ${empty} syncs that served no writes, so the lower store’s longest wait was ${wait}.`;
  const { groupMax, waitTicks } = rules;
  const groups = groupMax < RULES.groupMax ? `at most ${groupMax} per group` : 'group commit';
  const policy = waitTicks ? `a commit delay of ${msText(waitTicks)}` : groups;
  const instead = (other: unknown, own: unknown) => (other === own ? '' : ` instead of ${other}`);
  return `With ${policy}, ${plural(writes, 'write')} needed ${plural(syncs, 'sync')}${instead(aloneSyncs, syncs)}, and the longest wait was ${wait}${instead(aloneWait, wait)}.`;
}

function losses({ lanes: [alone, grouped] }: GroupState): StepDraft {
  const lost = (alone.check?.lost ?? 0) + (grouped.check?.lost ?? 0);
  const caption = `Recovery finds ${plural(alone.check?.recovered ?? 0, 'write')} in the upper store and ${grouped.check?.recovered} in the lower. The power cut lost ${plural(lost, 'acknowledged write')}.`;
  return { name: 'Power cut', caption, focus: 'totals', motionMs: 0, code: 'fault' };
}
