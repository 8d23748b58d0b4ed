// The stages and the narration of the figures about conflicting logs. The repair and Figure 8 of the
// Raft paper both follow x=old, the term 1 entry at index 2.
//
// A stage never sets state directly. It cuts links, drops messages, crashes servers, and advances a
// clock so that a chosen server times out first.

import { FIRST_CLIENT, majority, type Recorded, type WorldEvent } from '../../../kit/engine.ts';
import { keySteps, type StepDraft, type StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { ms } from '../../../kit/text/time.ts';
import { entryParts } from '../../../systems/raft/entries.ts';
import { narrateLogMap } from '../../../systems/raft/log-story.ts';
import { narrateRaft, type RaftPassage } from '../../../systems/raft/narrate.ts';
import { entryAt } from '../../../systems/raft/projection/log.ts';
import { leadersOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { partsOf } from '../../../systems/raft/situation.ts';
import type { RaftWorld } from '../../../systems/raft/world.ts';

const [A, B, C, D, E] = [1, 2, 3, 4, 5] as const;
const ALL = [A, B, C, D, E];

const OLD = code('x=old');

const CLOCK_JUMP_TICKS = ms(300);
/** Enough time for one round of vote requests and replies. */
const CAMPAIGN_TICKS = ms(50);
const WAIT_TICKS = ms(1000);
const STEP_MS = 2400;

export const STAGES = {
  '(a) A leads': (world) => {
    hurry(world, A);
    until(world, () => ALL.every((node) => last(world, node) === 1));
    world.act({
      do: 'partition',
      groups: [
        [A, B],
        [C, D, E],
      ],
    });
    for (const to of ALL.filter((node) => node !== A))
      world.act({ do: 'sever', from: FIRST_CLIENT, to });
    world.call(FIRST_CLIENT, 'put', 'x', 'old');
    until(world, () => last(world, B) === 2);
  },
  '(b, c) E leads, and then A': (world) => {
    world.act({ do: 'crash', node: A });
    world.act({ do: 'heal' });
    hurry(world, E);
    until(world, () => isSynced(world, E));
    world.act({ do: 'crash', node: E });
    dropAll(world);
    world.act({ do: 'partition', groups: [[A, B, C, E], [D]] });
    comeBack(world, A);
    // The stage ends when A has counted C's copy, and has just sent its no-op to C.
    until(world, () => last(world, C) === 2 && isSynced(world, C));
    const { simulator } = world;
    const { message } = simulator.inFlight().findLast(({ from }) => from === C) ?? {};
    until(world, () => simulator.inFlight().every((one) => one.message !== message));
  },
  '(d) A is gone again': (world) => {
    world.act({ do: 'crash', node: A });
    dropAll(world);
    world.act({ do: 'heal' });
    comeBack(world, E);
    until(world, () => [B, C, D].every((node) => committed(world, node) === 3));
  },
  '(e) A stays': (world) => {
    until(world, () => [A, B, C].every((node) => committed(world, node) >= 3));
  },
  'C leads': (world) => {
    world.act({ do: 'sever', from: FIRST_CLIENT, to: A });
    hurry(world, C);
    // The client must give up on x=old first, or it would retry that write on C.
    world.run(ms(200));
    world.act({ do: 'mend', from: FIRST_CLIENT, to: C });
    world.call(FIRST_CLIENT, 'put', 'x', 'new');
    until(world, () => [C, D, E].every((node) => committed(world, node) >= 3));
  },
  'D leads': (world) => {
    world.act({ do: 'crash', node: C });
    dropAll(world);
    world.act({ do: 'heal' });
    hurry(world, D);
  },
} satisfies Readonly<Record<string, (world: RaftWorld) => void>>;

export function narrateLogs(passage: RaftPassage): StepDrafts {
  if (passage.action.do !== 'stage' && passage.action.do !== 'heal') return narrateRaft(passage);
  const steps = [...keySteps(passage, (entry) => logStep(entry, passage)), fateOfOld(passage)];
  return steps.map((step) => ({ name: 'Result', motionMs: STEP_MS, ...step }));
}

function logStep(entry: Recorded<WorldEvent>, passage: RaftPassage): StepDraft | undefined {
  const { event, node } = entry;
  const name = letterOf(node);
  const repair = passage.find('raft.truncate');
  const focus = entryParts([node], 2);
  if (event.type === 'net.drop' && event.to === D && event.from === E && !repair)
    return {
      name: 'Crash',
      phrase: 'E appends a no-op, and then crashes',
      motionMs: STEP_MS / 3,
      caption: sentence`E crashes before any follower gets its no-op, which has the same index as ${OLD}.`,
      focus: entryParts([E], 2),
    };
  if (event.type === 'raft.append' && leaderIn(passage.stateAfter(entry)) === node)
    return event.kinds[0] === 'noop'
      ? electionStep(entry, passage, event.firstIndex)
      : {
          name: 'Write',
          phrase: `A client writes to ${name}`,
          caption: `A client sends a write to ${name}, which appends it at index ${event.firstIndex}.`,
          from: passage.find('client.invoke'),
          focus: entryParts([node], event.firstIndex),
        };
  if (event.type === 'raft.append' && node === C && event.terms[0] === 1)
    return {
      name: 'Copy',
      phrase: 'A replicates its log to B and C',
      caption: sentence`B accepts A’s no-op. C rejects it, because it lacks the entry before it, so A sends ${OLD} to C.`,
      motionMs: 1.6 * STEP_MS,
      focus,
    };
  if (event.type === 'raft.reject' && node === repair?.node)
    return {
      name: 'Check',
      phrase: 'Each follower checks the preceding entry',
      caption: `The leader’s request names the term ${event.previousTerm} entry at index ${event.previousIndex}. ${name} has no such entry, so it rejects the request.`,
      focus: [...partsOf([node]), ...entryParts([leaderIn(passage.after)], event.previousIndex)],
    };
  if (!repair || entry !== passage.find('raft.append', ({ index }) => index > repair.index))
    return undefined;
  return {
    name: 'Resend',
    phrase: 'The leader sends its own entry 2',
    caption: sentence`The leader sends the entries after index ${repair.event.lastIndex}, where the logs agree. They conflict with ${OLD}, so ${name} discards it.`,
    focus: [...focus, `discarded-${node}`],
  };
}

/** Tells an election, which ends when its winner appends a no-op at this index. */
function electionStep(at: Recorded<WorldEvent>, passage: RaftPassage, index: number): StepDraft {
  const name = letterOf(at.node);
  const crashed = passage.find('node.crash')?.node;
  const subject = crashed ? `${letterOf(crashed)} crashes, and ${name}` : name;
  const start = crashed === at.node ? `${name} restarts, and` : subject;
  const { term, votes = [] } = passage.stateAfter(at).terms.at(-1) ?? {};
  const voters = votes.flatMap(([from, to]) => (to === at.node && from !== to ? [from] : []));
  const holders = holdersOf(passage.before);
  const outvoted = holders.includes(at.node)
    ? undefined
    : voters.find((id) => holders.includes(id));
  const sequel = outvoted
    ? `${letterOf(outvoted)} has x=old, but ${name}’s log ends in a later term.`
    : 'It appends a no-op.';
  return {
    name: 'Vote',
    phrase:
      crashed === at.node ? `${name} restarts and campaigns without D` : `${start} asks for votes`,
    caption: `${start} is elected in term ${term} with votes from ${lettersText(voters.toSorted())}. ${sequel}`,
    from: passage.find(
      'raft.role',
      ({ event }) => event.role === 'candidate' && event.term === term,
    ),
    focus: entryParts([at.node], index),
  };
}

/** The lab's narration, except that playback shows only the ballot of an election. */
export function narrateOldLog(passage: RaftPassage): StepDrafts {
  if (passage.action.do !== 'timeout') return narrateLogMap(passage);
  const result = leaderIn(passage.after) ? 'The leader sends its entries' : 'E counts its votes';
  return narrateLogMap(passage).map((step) => ({
    ...step,
    phrase: step.name === 'Result' ? result : 'Each voter compares the last entries',
    motionMs: STEP_MS,
    isDetail: !['Vote', 'Count'].includes(step.name ?? '') || step.isDetail,
  }));
}

function leaderIn(state: RaftState): number {
  return leadersOf(state)[0]?.id ?? 0;
}

/** Returns the servers whose entry at index 2 is from this term. */
export function holdersOf({ nodes }: RaftState, term = 1): number[] {
  return nodes.filter(({ log }) => entryAt(log, 2)?.term === term).map(({ id }) => id);
}

export function isOldCommitted({ nodes }: RaftState): boolean {
  return nodes.some(({ log }) => log.commitIndex >= 2 && entryAt(log, 2)?.term === 1);
}

function fateOfOld(passage: RaftPassage): StepDraft {
  const { before, after } = passage;
  const leader = letterOf(leaderIn(after));
  const holders = holdersOf(after);
  const rivals = holdersOf(after, 2);
  const losers = holdersOf(before).filter((id) => !holders.includes(id));
  const names = lettersText(holders);
  const focus = entryParts(holders, 2);
  if (losers.length > 0) {
    const replaced = `${lettersText(losers)} have replaced`;
    const agreed = passage.find('raft.truncate')?.event.lastIndex;
    const verb = passage.find('raft.reject') ? 'retried with' : 'sent';
    const caption =
      holdersOf(before).length >= majority(ALL.length)
        ? sentence`${replaced} ${OLD}, although a majority had it. That is safe only because A never committed it.`
        : sentence`${leader} ${verb} its entries after index ${String(agreed)}, where the logs agree. ${replaced} ${OLD}, which was never committed.`;
    const phrase = sentence`${leader}’s log replaces ${OLD}`;
    return { phrase, caption, motionMs: 1.6 * STEP_MS, focus: entryParts(losers, 2) };
  }
  if (isOldCommitted(after)) {
    const caption = sentence`If A keeps running, its own no-op reaches a majority. That commits the no-op and every entry before it, including ${OLD}.`;
    return { phrase: 'A replicates its own no-op', caption, motionMs: 2 * STEP_MS, focus };
  }
  if (holders.length >= majority(ALL.length)) {
    const caption = sentence`A knows that ${OLD} is on ${names}, a majority. But the entry is from an earlier term, so A doesn’t commit it.`;
    return { phrase: 'C confirms the third copy', caption, focus };
  }
  const caption =
    rivals.length > 0
      ? sentence`The logs conflict at index 2: ${OLD} from term 1 is on ${names}, and a no-op from term 2 is on ${lettersText(rivals)}.`
      : sentence`${OLD} reaches only ${names}. That is not a majority, so the client gets no acknowledgment.`;
  const phrase = `${leader} replicates within its partition`;
  return { phrase, caption, focus: entryParts([...holders, ...rivals], 2) };
}

/** Advances a server's clock until it becomes leader. */
function hurry(world: RaftWorld, node: number): void {
  const leads = () => world.leaders()[0] === node;
  if (!leads()) world.act({ do: 'clock', node, jumpTicks: CLOCK_JUMP_TICKS });
  world.run(CAMPAIGN_TICKS, leads);
}

/** Restarts and elects a server. Its first term is already taken, so those requests are dropped. */
function comeBack(world: RaftWorld, node: number): void {
  world.act({ do: 'restart', node });
  until(world, () => world.logOf(node) !== undefined);
  world.act({ do: 'clock', node, jumpTicks: CLOCK_JUMP_TICKS });
  until(world, () => world.simulator.inFlight().length > 0);
  dropAll(world);
  world.run(CAMPAIGN_TICKS);
  hurry(world, node);
}

function until(world: RaftWorld, done: () => boolean): void {
  world.run(WAIT_TICKS, done);
}

function last(world: RaftWorld, node: number): number {
  return world.logOf(node)?.lastIndex ?? 0;
}

function isSynced(world: RaftWorld, node: number): boolean {
  return world.simulator.node(node).disk.syncsPending === 0;
}

function committed(world: RaftWorld, node: number): number {
  return world.commitIndexOf(node) ?? 0;
}

/** Drops all messages in flight. */
function dropAll(world: RaftWorld): void {
  for (const { message } of world.simulator.inFlight()) world.act({ do: 'drop', message });
}
