// The narration of the membership figures.

import { captionOf } from '../../../kit/play/caption.ts';
import type { StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/worlds/nodes.ts';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { causeStep } from '../../../kit/worlds/raft/key-events.ts';
import {
  type ClusterPassage,
  eventSteps,
  narrateCluster,
} from '../../../kit/worlds/raft/narrate.ts';
import { partsOf, situationOf } from '../../../kit/worlds/raft/situation.ts';
import { slowMotionMs } from '../../../kit/worlds/time.ts';
import { type Change, changeOf, currentOf, type Quorum } from './quorums.ts';

type Entry = ClusterPassage['entries'][number];

const isReached = ({ counted, needed }: Quorum) => counted.length >= needed;

export function narrateChange(passage: ClusterPassage): StepDrafts {
  const [leader] = leadersOf(passage.before);
  const isKept = leader && leadersOf(passage.after)[0]?.term === leader.term;
  const steps = isKept && (jointSteps(passage, leader.id) ?? singleSteps(passage, leader.id));
  if (steps && !passage.after.violation) return steps;
  // The drawing has no client.
  const events = eventSteps(passage, ({ topic }) => topic !== 'retry' && topic !== 'client.return');
  const result = situationOf(passage.after);
  const isRemoved = leader && !currentOf(passage.after).voters.includes(leader.id);
  const removal = isRemoved ? [`${letterOf(leader.id)} is no longer a voter. `] : [];
  return [
    ...events.filter((step) => step.at !== passage.find('client.invoke')),
    { ...result, caption: [...removal, ...captionOf(result.caption)] },
  ];
}

/** Narrates a change that takes one entry, or that the leader rejects. */
function singleSteps(passage: ClusterPassage, leader: number): StepDrafts | undefined {
  const rejected = passage.find('raft.absent', ({ event }) => event.refused);
  if (rejected) {
    const { voters, servers } = rejected.event;
    const caption = `${letterOf(leader)} rejects the change, because the new set of ${lettersText(voters)} would have no majority without ${lettersText(servers)}.`;
    return [{ caption, at: rejected, focus: partsOf(servers) }];
  }
  const change = passage.find('raft.configuration', ({ node }) => node === leader);
  const commit = passage.find('raft.commit', ({ node }) => node === leader);
  if (!change || !commit || change.event.configuration.outgoing.length > 0) return undefined;
  const { voters, learners } = currentOf(passage.after);
  const { needed } = changeOf(passage.after).next;
  return [
    {
      caption: `At most one voter changes, so ${letterOf(leader)} appends the new configuration directly.`,
      from: change,
      at: change,
      code: 'joint',
      focus: 'new',
    },
    {
      at: commit,
      caption: `A majority has stored the new configuration, so ${letterOf(leader)} commits it.`,
      focus: 'new',
      motionMs: slowMotionMs(change, commit),
    },
    learners.length > 0
      ? {
          caption: `As a learner, ${lettersText(learners)} receives the log but isn’t counted, so a majority is still ${needed} of ${voters.length}.`,
          focus: partsOf(learners),
          code: 'summary',
        }
      : { ...resultOf(changeOf(passage.after)), code: 'summary' },
  ];
}

/** Narrates a change by joint consensus. */
function jointSteps(passage: ClusterPassage, leader: number): StepDrafts | undefined {
  const name = letterOf(leader);
  const changes = passage.all('raft.configuration').filter(({ node }) => node === leader);
  const joint = changes.find(({ event }) => event.configuration.outgoing.length > 0);
  if (!joint && !changeOf(passage.before).old) return undefined;
  const left = changes.find(({ event }) => event.configuration.outgoing.length === 0);
  if (joint && left && left.index < joint.index) return undefined;
  const isJoint = ({ index }: { index: number }) =>
    index > (joint?.index ?? -1) && index < (left?.index ?? passage.end);
  const counts = passage
    .all('raft.progress')
    .filter(isJoint)
    .map((at) => ({ at, ...changeOf(passage.stateAfter(at)) }));
  const half = counts.find(({ old, next }) => old && isReached(old) !== isReached(next));
  const cut = passage.find(
    'net.links',
    (at) => isJoint(at) && at.index < (half?.at.index ?? passage.end),
  );
  const commit =
    left && passage.all('raft.commit').findLast((at) => at.node === leader && isJoint(at));
  const settled =
    left && passage.find('raft.commit', (at) => at.node === leader && at.index > left.index);
  const halfway = left && !(joint && cut) ? half?.at : undefined;
  // Each step plays the messages since the previous step slowly enough to follow.
  const since = (from: Entry | undefined, to: Entry) =>
    from && { motionMs: slowMotionMs(from, to) };
  return [
    joint && {
      caption: `${name} appends a joint configuration, which lists the old and new sets of voters. Decisions now need a majority of each.`,
      from: joint,
      at: joint,
      code: 'joint',
      focus: ['old', 'new'],
    },
    cut && {
      ...causeStep(cut, passage.stateAfter(cut), passage.describe(cut)),
      at: cut,
    },
    half &&
      halfway && {
        ...resultOf(half),
        at: halfway,
        code: 'halfway',
        ...since(cut ?? joint, halfway),
      },
    commit && {
      caption: `Both majorities have stored the joint configuration, so ${name} commits it.`,
      at: commit,
      code: 'majorities',
      focus: ['old', 'new'],
      ...since(halfway, commit),
    },
    left &&
      settled && {
        caption: `${name} then replicates a second entry, which lists only the new set.`,
        until: settled,
        code: { name: 'leave', at: left },
        focus: 'new',
        ...since(left, settled),
      },
    { ...resultOf(changeOf(passage.after)), code: half && !left ? 'majorities' : 'summary' },
  ];
}

function resultOf({ old, next, isCommitted }: Change): StepDraft {
  if (!old)
    return {
      caption: isCommitted
        ? `The voters are now ${lettersText(next.voters)}, and a majority is ${next.needed} of ${next.voters.length}. At no point could two separate majorities decide.`
        : 'The leader replicates the new configuration, which needs only a majority of the new set.',
      focus: 'new',
    };
  if (isReached(old) === isReached(next))
    return {
      caption:
        'The joint configuration is still in effect, so neither set of voters can decide alone.',
      focus: ['old', 'new'],
    };
  const [has, lacks] = isReached(old) ? (['old', 'new'] as const) : (['new', 'old'] as const);
  const [reached, missing] = isReached(old) ? [old, next] : [next, old];
  return {
    caption: `With ${lettersText(reached.counted.toSorted())}, a majority of the ${has} set has the change. The change must also reach ${missing.needed} of the ${missing.voters.length} servers in the ${lacks} set.`,
    focus: lacks,
  };
}

/** Narrates each election that a partition allows, with the majority that decided it. */
export function narrateDirectSwitch(passage: ClusterPassage): StepDrafts {
  const cut = passage.find('net.links');
  const wins = passage.all('raft.role').filter(({ event }) => event.role === 'leader');
  const result = situationOf(passage.after);
  const [leader, rival] = leadersOf(passage.after);
  const why =
    rival && rival.term === leader?.term ? [' Their majorities have no server in common.'] : [];
  return [
    cut && { ...causeStep(cut, passage.stateAfter(cut), passage.describe(cut)), at: cut },
    ...wins.slice(0, 2).map((at) => {
      const set = at.node <= 3 ? 'old' : 'new';
      const caption = `${letterOf(at.node)} has the votes of a majority of the ${set} set, so it becomes the leader of term ${at.event.term}.`;
      return { caption, at, focus: set };
    }),
    { ...result, caption: [...captionOf(result.caption), ...why] },
  ];
}

/** Narrates one manual move by the most significant event that it causes. */
export function narrateMove(passage: ClusterPassage): StepDrafts {
  if (passage.action.do !== 'stage') return narrateCluster(passage);
  const entry =
    passage.find('raft.role', ({ event }) => event.role !== 'follower') ??
    passage.find('raft.vote') ??
    passage.find('raft.tally') ??
    passage.find('raft.role') ??
    passage.find('net.deliver');
  const step = entry && {
    caption: passage.describe(entry),
    at: entry,
    focus: partsOf([entry.node]),
  };
  return [step, (!step || passage.after.violation) && situationOf(passage.after)];
}
