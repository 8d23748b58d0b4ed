// The stages and the narration of the two figures about conflicting logs: a repair, and Figure 8 of
// the Raft paper. Both follow x=old, the term 1 entry at index 2.
//
// A stage never sets state directly. It cuts links, drops messages, crashes servers, and advances a
// clock so that a chosen server times out first.

import { FIRST_CLIENT, majority, type Recorded, type WorldEvent } from '../../../kit/engine.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { keySteps, type StepDraft, type StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf, lettersText } from '../../../kit/worlds/nodes.ts';
import { type ClusterState, leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { entryAt } from '../../../kit/worlds/projections/cluster-log.ts';
import { entryParts } from '../../../kit/worlds/raft/entries.ts';
import { keyEventOf } from '../../../kit/worlds/raft/key-events.ts';
import { type ClusterPassage, narrateCluster } from '../../../kit/worlds/raft/narrate.ts';
import { partsOf } from '../../../kit/worlds/raft/situation.ts';
import type { ClusterWorld } from '../../../kit/worlds/raft/world.ts';
import { ms } from '../../../kit/worlds/time.ts';

const [A, B, C, D, E] = [1, 2, 3, 4, 5] as const;
const ALL = [A, B, C, D, E];

const OLD = code('x=old');

const CLOCK_JUMP_TICKS = ms(300);
/** Enough time for one round of vote requests and replies. */
const CAMPAIGN_TICKS = ms(50);
const TRIES_MAX = 4;
const WAIT_TICKS = ms(1000);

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
  '(b) E leads': (world) => {
    world.act({ do: 'crash', node: A });
    world.act({ do: 'partition', groups: [[A], [B], [C, D, E]] });
    hurry(world, E);
    world.act({ do: 'partition', groups: ALL.map((node) => [node]) });
    dropAll(world);
    until(world, () => world.simulator.node(E).disk.syncsPending === 0);
    world.act({ do: 'crash', node: E, survive: 'everything' });
  },
  '(c) A is back': (world) => {
    world.act({ do: 'restart', node: A });
    world.act({ do: 'partition', groups: [[A, B, C], [D], [E]] });
    hurry(world, A);
    world.act({ do: 'partition', groups: [[A, C], [B], [D], [E]] });
    until(world, () => last(world, C) === 2);
    until(world, () => world.simulator.node(C).disk.syncsPending === 0);
  },
  '(d) A is gone again': (world) => {
    world.act({ do: 'crash', node: A, survive: 'everything' });
    dropAll(world);
    world.act({ do: 'restart', node: E });
    world.act({ do: 'partition', groups: [[A], [B, C, D, E]] });
    hurry(world, E);
    until(world, () => [B, C, D].every((node) => last(world, node) === 3));
  },
  '(e) A stays': (world) => {
    world.act({ do: 'heal' });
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
} satisfies Readonly<Record<string, (world: ClusterWorld) => void>>;

export function narrateLogs(passage: ClusterPassage): StepDrafts {
  if (passage.action.do !== 'stage' && passage.action.do !== 'heal') return narrateCluster(passage);
  return [...keySteps(passage, (entry) => logStep(entry, passage)), fateOfOld(passage)];
}

function logStep(entry: Recorded<WorldEvent>, passage: ClusterPassage) {
  const { event, node } = entry;
  const name = letterOf(node);
  const repair = passage.find('raft.truncate');
  if (event.type === 'node.crash') return { caption: `${name} crashes.`, focus: partsOf([node]) };
  if (event.type === 'raft.append') {
    const state = passage.stateAfter(entry);
    if (state.nodes[node - 1]?.role !== 'leader') return undefined;
    const caption =
      event.kinds[0] === 'noop'
        ? `${name} is elected ${electionOf(state, node)}, and appends a no-op.`
        : `A client sends a write to ${name}, which appends it at index ${event.firstIndex}.`;
    return { caption, focus: entryParts([node], event.firstIndex) };
  }
  if (event.type === 'raft.reject' && node === repair?.node)
    return {
      caption: `The leader’s request names the term ${event.previousTerm} entry at index ${event.previousIndex}. ${name} has no such entry, so it rejects the request.`,
      focus: [...partsOf([node]), ...entryParts([leaderIn(passage.after)], event.previousIndex)],
    };
  if (event.type === 'raft.truncate' && entry === repair)
    return {
      caption: sentence`The leader sends the entries after index ${event.lastIndex}, where the logs agree. They conflict with ${OLD}, so ${name} discards it.`,
      focus: entryParts([node], event.lastIndex + 1),
    };
  // Of the changes to the network, only the first partition and its end matter to the story.
  if (event.type !== 'net.links') return undefined;
  const wasWhole = passage.stateBefore(entry).network.severed.length === 0;
  const change = wasWhole || event.severed.length === 0 ? keyEventOf(entry, passage) : undefined;
  return change && { caption: change.caption, weight: -1 };
}

function leaderIn(state: ClusterState): number {
  return leadersOf(state)[0]?.id ?? 0;
}

/** Describes the last election that a server won: `in term 2 with votes from C and D`. */
function electionOf({ terms }: ClusterState, node: number): string {
  const { term, votes = [] } = terms.findLast(({ leader }) => leader === node) ?? {};
  const voters = votes.flatMap(([from, to]) => (to === node && from !== node ? [from] : []));
  return `in term ${term} with votes from ${lettersText(voters.toSorted())}`;
}

/** Returns the servers whose entry at index 2 is from this term. */
export function holdersOf({ nodes }: ClusterState, term = 1): number[] {
  return nodes.filter(({ log }) => entryAt(log, 2)?.term === term).map(({ id }) => id);
}

function fateOfOld(passage: ClusterPassage): StepDraft {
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
        ? sentence`${leader} won because its log ended in a later term. ${replaced} ${OLD}, which was on a majority but never committed.`
        : sentence`${leader} ${verb} its entries after index ${String(agreed)}, where the logs agree. ${replaced} ${OLD}, which was never committed.`;
    return { caption, focus: entryParts(losers, 2) };
  }
  if (after.nodes.some(({ log }) => log.commitIndex >= 2 && entryAt(log, 2)?.term === 1)) {
    const caption = sentence`The leader’s own no-op is on a majority, which commits it and every entry before it, including ${OLD}.`;
    return { caption, focus };
  }
  if (holders.length >= majority(ALL.length)) {
    const caption = sentence`${OLD} is now on ${names}, a majority, but isn’t committed. ${leader}’s new no-op hasn’t reached any follower.`;
    return { caption, focus };
  }
  if (rivals.length === 1 && rivals[0] === E) {
    const caption = sentence`E was elected ${electionOf(after, E)}, and then crashed. Only E has its no-op, which conflicts with ${OLD}.`;
    return { caption, focus: entryParts([...holders, E], 2) };
  }
  const caption =
    rivals.length > 0
      ? sentence`The logs conflict at index 2: ${OLD} from term 1 is on ${names}, and a no-op from term 2 is on ${lettersText(rivals)}.`
      : sentence`${OLD} reaches only ${names}. That is not a majority, so the client gets no acknowledgment.`;
  return { caption, focus: entryParts([...holders, ...rivals], 2) };
}

/** Advances a server's clock until it becomes leader. Its first term may already be taken. */
function hurry(world: ClusterWorld, node: number): void {
  until(world, () => world.logOf(node) !== undefined);
  const leads = () => world.leaders()[0] === node;
  for (let tries = 0; tries < TRIES_MAX && !leads(); tries++) {
    world.act({ do: 'clock', node, jumpTicks: CLOCK_JUMP_TICKS });
    world.run(CAMPAIGN_TICKS, leads);
  }
}

function until(world: ClusterWorld, done: () => boolean): void {
  world.run(WAIT_TICKS, done);
}

function last(world: ClusterWorld, node: number): number {
  return world.logOf(node)?.lastIndex ?? 0;
}

function committed(world: ClusterWorld, node: number): number {
  return world.commitIndexOf(node) ?? 0;
}

/** Drops all messages in flight. */
function dropAll(world: ClusterWorld): void {
  for (const { message } of world.simulator.inFlight()) world.act({ do: 'drop', message });
}
