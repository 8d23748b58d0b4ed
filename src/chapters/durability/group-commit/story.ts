// The steps of the group commit race. A power cut may end any of them.

import type { Recorded } from '../../../kit/engine.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import {
  acknowledgedCount,
  type GroupState,
  longestWait,
  sizeOf,
  syncsDone,
  waitingCount,
} from './projection.ts';
import { GROUPED, type GroupAction, type GroupEvent, type Load, msText, RULES } from './world.ts';

type GroupPassage = Passage<GroupAction, GroupState, GroupEvent>;
type Entry = Recorded<GroupEvent> | undefined;
/** A step whose sentence describes the state at its end. It has no end if the power fails first. */
type Phase = Omit<StepDraft, 'caption'> & { at: Entry; describe?(state: GroupState): string };

export const LANE_NAMES = ['one sync each', 'group commit'];

export function narrate(passage: GroupPassage): StepDrafts {
  const { action, after } = passage;
  if (action.do === 'rules') return [passage.stepAt('client.rules', 'disk')];
  if (action.do === 'cut') return passage.entries.length > 0 ? [losses(after)] : [];
  const isComplete = after.lanes.every((lane) => acknowledgedCount(lane) >= action.clients);
  const result = isComplete ? totals(after, action) : progressIn(after);
  const steps: StepDraft[] = [];
  let reached = passage.first;
  for (const { at, describe = progressIn, ...step } of phasesOf(passage, action)) {
    const end = at ? at.index + 1 : passage.end;
    if (end <= reached) continue;
    const caption = at && end < passage.end ? describe(passage.stateAfter(at)) : result;
    steps.push({ ...step, caption, at: end, isContinuous: true });
    reached = end;
  }
  return steps;
}

function phasesOf(passage: GroupPassage, { clients, isImport }: Load): Phase[] {
  const own = (type: GroupEvent['type']) =>
    passage.all(type).filter(({ node }) => node === GROUPED);
  const restAfter = (entry: Entry) =>
    entry && passage.find('race.time', ({ index }) => index > entry.index);
  const { rules, lanes } = passage.after;
  const [commits, synced] = [own('store.write.begin'), own('store.write.acknowledge')];
  const lastAnswer = own('client.answer')[clients - 1];
  const isLimited = rules.groupMax < RULES.groupMax;
  const isRotated = lanes[GROUPED].syncs.some(({ hasWrites }) => !hasWrites);
  const phases: Phase[] = [
    {
      name: 'Sync',
      phrase: rules.waitTicks
        ? 'The commit delay postpones one store’s sync'
        : 'Each store starts its first sync',
      describe: () =>
        'Each square is a write. It waits in the page cache until a sync, shown as a blue bar, has stored it on the disk.',
      from: passage.find('client.arrive'),
      at: restAfter(commits[0]),
      motionMs: 2200,
      focus: 'cache',
      code: own('wal.sync')[0] ?? 'summary',
    },
    {
      name: 'Queue',
      phrase: 'Other writes wait for the busy disk',
      describe: ({ lanes }) =>
        `While the disk is busy with that sync, the queue grows to ${plural(waitingCount(lanes[GROUPED]), 'write')}.`,
      at: passage.entries.findLast(
        ({ timeTicks }) => timeTicks < (synced[0]?.timeTicks ?? Infinity),
      ),
      motionMs: 1800,
      focus: 'queue',
      code: 'waiting',
    },
    {
      name: 'Share',
      phrase: isLimited
        ? 'The waiting writes need further syncs'
        : 'With group commit, they share one sync',
      describe: ({ lanes }) =>
        `With group commit, the second sync stores ${plural(sizeOf(lanes[GROUPED], 1), 'write')}. Without it, a sync stores only 1.`,
      at: restAfter(synced[1]),
      motionMs: 3600,
      focus: 'second-sync',
      code: commits[1] ? { name: 'group', at: commits[1] } : 'waiting',
    },
    {
      name: 'Race',
      phrase: isLimited ? 'Each group has a limited size' : 'Group commit takes the whole queue',
      at: restAfter(lastAnswer),
      motionMs: 3800,
      focus: isRotated ? 'empty-sync' : 'queue',
      code: isRotated ? 'rotate' : lastAnswer ? { name: 'acknowledge', at: lastAnswer } : 'waiting',
    },
    {
      name: 'Finish',
      phrase: 'Without group commit, writes still wait',
      at: undefined,
      motionMs: 3000,
      focus: 'totals',
      code: 'summary',
    },
  ];
  return isImport ? phases.filter(({ name }) => name !== 'Queue' && name !== 'Share') : phases;
}

export function progressIn({ lanes: [alone, grouped] }: GroupState): string {
  return `Group commit has acknowledged ${plural(acknowledgedCount(grouped), 'write')}. The other store has acknowledged ${acknowledgedCount(alone)}, and has ${waitingCount(alone)} in its queue.`;
}

function totals({ rules, lanes }: GroupState, { isImport }: Load): string {
  const [aloneSyncs = 0, syncs = 0] = lanes.map(syncsDone);
  const [aloneWait, wait] = lanes.map((lane) => msText(longestWait(lane)));
  const writes = lanes[0].clients.length;
  if (isImport)
    return `Committed separately, ${plural(writes, 'row')} wait for ${plural(aloneSyncs, 'sync')} and take ${aloneWait}. Together, they need ${plural(syncs, 'sync')} and ${wait}.`;
  const empty = lanes[GROUPED].syncs.filter(({ hasWrites }) => !hasWrites).length;
  if (empty > 0)
    return `Log rotation took ${empty} syncs that served no writes, so the longest wait with group commit was ${wait}.`;
  const { groupMax, waitTicks } = rules;
  const groups = groupMax < RULES.groupMax ? `at most ${groupMax} per group` : 'group commit';
  const policy = waitTicks ? `a commit delay of ${msText(waitTicks)}` : groups;
  const instead = (other: unknown, own: unknown) => (other === own ? '' : ` instead of ${other}`);
  return `With ${policy}, ${plural(writes, 'write')} needed ${plural(syncs, 'sync')}${instead(aloneSyncs, syncs)}, and the longest wait was ${wait}${instead(aloneWait, wait)}.`;
}

function losses({ lanes: [alone, grouped] }: GroupState): StepDraft {
  const lost = (alone.check?.lost ?? 0) + (grouped.check?.lost ?? 0);
  const caption = `The power cut lost ${plural(lost, 'acknowledged write')}. Recovery finds ${grouped.check?.recovered} of the ${alone.clients.length} sent with group commit, and ${alone.check?.recovered} without it.`;
  return { name: 'Power cut', caption, focus: 'totals', motionMs: 0, code: 'fault' };
}
