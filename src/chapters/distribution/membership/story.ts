// The narration of the membership figures.

import { endOfDraft, type StepDraft, type StepDrafts } from '../../../kit/play/steps.ts';
import { captionOf } from '../../../kit/text/caption.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { causeStep } from '../../../systems/raft/key-events.ts';
import { eventSteps, narrateRaft, type RaftPassage } from '../../../systems/raft/narrate.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import { leadersOf } from '../../../systems/raft/projection/state.ts';
import { partsOf, situationOf, troubleOf } from '../../../systems/raft/situation.ts';
import { type Change, changeOf, currentOf, type Quorum } from './quorums.ts';

type Entry = RaftPassage['entries'][number];

const isReached = ({ counted, needed }: Quorum) => counted.length >= needed;

/** The key events that are narrated besides the change itself. */
const TOPICS = /^(partition|deposed|candidate|rival|split|leader)/;

export function narrateChange(passage: RaftPassage): StepDrafts {
  const [leader] = leadersOf(passage.before);
  const change = leader ? (jointSteps(passage, leader.id) ?? singleSteps(passage, leader.id)) : [];
  // The drawing has no client.
  const events = eventSteps(passage, ({ topic }) => TOPICS.test(topic)).filter(
    ({ at }) => at !== passage.find('client.invoke'),
  );
  const steps = [...change, ...events].filter((step) => typeof step === 'object');
  steps.sort((a, b) => endOfDraft(a)! - endOfDraft(b)!);
  return withPhrases(passage, [...steps, { code: 'summary', ...resultOf(passage) }]);
}

/** Narrates a change that takes one entry, or that the leader rejects. */
function singleSteps(passage: RaftPassage, leader: number): StepDrafts {
  const name = letterOf(leader);
  const rejected = rejectionIn(passage);
  const change = passage.find('raft.configuration', ({ node }) => node === leader);
  const commit = change && commitAfter(passage, change);
  return [
    rejected && {
      name: 'Check',
      caption: `${name} first checks the new set, but has no response from ${lettersText(rejected.event.servers)} within an election timeout.`,
      phrase: `${name} checks that the new set responds`,
      at: rejected,
      focus: partsOf(rejected.event.servers),
    },
    change && {
      caption: `At most one voter changes, so ${name} appends the new configuration directly.`,
      at: change,
      code: 'joint',
      focus: 'new',
    },
    commit && {
      name: 'Replicate',
      caption: `A majority has stored the new configuration, so ${name} commits it.`,
      phrase: 'This change takes only one entry',
      from: change,
      at: commit,
      focus: 'new',
    },
  ];
}

/** Narrates a change by joint consensus, or the part of it that remained. */
function jointSteps(passage: RaftPassage, leader: number): StepDrafts | undefined {
  const name = letterOf(leader);
  const changes = passage.all('raft.configuration').filter(({ node }) => node === leader);
  const joint = changes.find(({ event }) => event.configuration.outgoing.length > 0);
  if (!joint && !changeOf(passage.before).old) return undefined;
  const left = changes.find(({ event }) => event.configuration.outgoing.length === 0);
  const isJoint = ({ node, index }: Entry) =>
    node === leader && index > (joint?.index ?? -1) && index < (left?.index ?? passage.end);
  const counts = passage
    .all('raft.progress')
    .filter(isJoint)
    .map((at) => ({ at, ...changeOf(passage.stateAfter(at)) }));
  const half = counts.find(({ old, next }) => old && isReached(old) !== isReached(next));
  const commit = left && passage.all('raft.commit').findLast(isJoint);
  const settled = left && commitAfter(passage, left);
  // A count changes at the start of a step, so that it stays in view.
  const justBefore = ({ index }: Entry) =>
    passage.all('net.deliver').findLast((at) => at.index < index)?.index ?? index;
  const counted = half?.at ?? commit;
  const sent = commit && counted ? justBefore(counted) : (counts.at(-1)?.at ?? joint);
  const route = passage.find('net.links') ? 'can’t cross the partition' : 'goes to both sets';
  return [
    sent !== undefined && {
      name: 'Send',
      caption: joint
        ? `${name} appends a joint configuration, which lists the old and new sets of voters. Decisions now need a majority of each.`
        : `${name} keeps sending the joint configuration to the voters that lack it.`,
      phrase: joint ? `The joint configuration ${route}` : `${name} contacts the other voters`,
      from: joint,
      at: sent,
      code: joint ? { name: 'joint', at: joint } : 'summary',
      focus: ['old', 'new'],
    },
    half &&
      commit && {
        ...jointResult(half),
        name: 'Count',
        phrase: 'One majority is not enough',
        from: half.at,
        at: justBefore(commit),
        motionMs: 2200,
        code: { name: 'halfway', at: half.at },
      },
    commit && {
      name: 'Commit',
      caption: `Both majorities have stored the joint configuration, so ${name} commits it.`,
      phrase: `With both majorities, ${name} commits it`,
      at: commit,
      motionMs: 0,
      code: 'majorities',
      focus: ['old', 'new'],
    },
    settled && {
      name: 'Switch',
      caption: `${name} then replicates a second entry, which lists only the new set.`,
      phrase: 'A second entry retires the old set',
      at: settled,
      code: { name: 'leave', at: left },
      focus: 'new',
    },
  ];
}

function commitAfter(passage: RaftPassage, change: Entry) {
  return passage.find('raft.commit', (at) => at.node === change.node && at.index > change.index);
}

function rejectionIn(passage: RaftPassage) {
  return passage.find('raft.absent', ({ event }) => event.refused);
}

function resultOf(passage: RaftPassage): StepDraft {
  const { before, after } = passage;
  const change = changeOf(after);
  const { voters, needed } = change.next;
  const [[former], [leader]] = [leadersOf(before), leadersOf(after)];
  const rejected = rejectionIn(passage);
  if (leader && change.old && !after.violation) return jointResult(change);
  if (former && former.id !== leader?.id && !voters.includes(former.id)) {
    const { caption, ...step } = situationOf(after);
    const removal = `${letterOf(former.id)} is no longer a voter. `;
    return { ...step, caption: [removal, ...captionOf(caption)] };
  }
  if (rejected) {
    const { voters, servers } = rejected.event;
    const caption = `${letterOf(rejected.node)} rejects the change, because the new set of ${lettersText(voters)} would have no majority without ${lettersText(servers)}.`;
    return { caption, focus: partsOf(servers) };
  }
  const { learners } = currentOf(after);
  const isChanged = passage.all('raft.configuration').some(({ node }) => node === leader?.id);
  if (troubleOf(after) || change.isPending || !isChanged) return situationOf(after);
  if (learners.length > currentOf(before).learners.length)
    return {
      caption: `As a learner, ${lettersText(learners)} receives the log but isn’t counted, so a majority is still ${needed} of ${voters.length}.`,
      focus: partsOf(learners),
    };
  const reason =
    former && jointSteps(passage, former.id)
      ? 'In between, a decision needed a majority of both sets.'
      : 'At no point could two separate majorities decide.';
  return {
    caption: `The voters are now ${lettersText(voters)}, and a majority is ${needed} of ${voters.length}. ${reason}`,
    focus: 'new',
  };
}

function jointResult({ old, next }: Change): StepDraft {
  if (!old || isReached(old) === isReached(next))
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
export function narrateDirectSwitch(passage: RaftPassage): StepDrafts {
  const cut = passage.find('net.links');
  const wins = passage.all('raft.role').filter(({ event }) => event.role === 'leader');
  const result = situationOf(passage.after);
  const [leader, rival] = leadersOf(passage.after);
  const why =
    rival && rival.term === leader?.term ? [' Their majorities have no server in common.'] : [];
  return withPhrases(passage, [
    cut && { ...causeStep(cut, passage.stateAfter(cut), passage.describe(cut)), at: cut },
    ...wins.slice(0, 2).map((at) => {
      const set = at.node <= 3 ? 'old' : 'new';
      const caption = `${letterOf(at.node)} has the votes of a majority of the ${set} set, so it becomes the leader of term ${at.event.term}.`;
      const phrase = `${letterOf(at.node)} needs votes from the ${set} set`;
      const from = passage.find('raft.role', ({ node }) => node === at.node);
      return { caption, phrase, from, at, focus: set };
    }),
    { ...result, caption: [...captionOf(result.caption), ...why] },
  ]);
}

/** Narrates one manual move, which takes effect at once, by its most significant event. */
export function narrateMove(passage: RaftPassage): StepDrafts {
  if (passage.action.do !== 'stage') return narrateRaft(passage);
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
    motionMs: 0,
  };
  const result = (!step || passage.after.violation) && situationOf(passage.after);
  return [step, result && { ...result, motionMs: 0 }];
}
