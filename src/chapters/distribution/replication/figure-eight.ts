// Figure 8 of the Raft paper on real servers: an entry reaches a majority and is still lost.
//
//     index    1   2          1   2          1   2   3        1   2   3
//        A     1   1          1   1  down    1   1   3        1   1   3  down
//        B     1   1          1   1          1   1            1   2   4
//        C     1              1              1   1            1   2   4
//        D     1              1              1                1   2   4
//        E     1              1   2          1   2  down      1   2   4
//             (a)            (b)            (c)              (d)
//
// The numbers are terms. In (c), the term 1 entry at index 2 is on a majority (A, B and C), and in
// (d) it is overwritten. A therefore must not commit it in (c), and it does not, because a leader
// counts replicas only for entries of its own term (section 5.4.2).
//
// The stages never set state directly. They cut links, drop messages, crash servers, and advance a
// clock so that a chosen server times out first. Each append carries one entry, so that (c) is
// visible.

import { lettersText } from '../../../kit/draw/nodes.ts';
import { FIRST_CLIENT, majority, TICKS_PER_MS } from '../../../kit/engine.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { StepDrafts } from '../../../kit/play/steps.ts';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
import { entryAt } from '../../../kit/worlds/projections/cluster-log.ts';
import {
  type ClusterPassage,
  eventSteps,
  narrateCluster,
} from '../../../kit/worlds/raft/narrate.ts';
import { partsOf } from '../../../kit/worlds/raft/situation.ts';
import type { ClusterWorld } from '../../../kit/worlds/raft/world.ts';

const [A, B, C, D, E] = [1, 2, 3, 4, 5] as const;
const ALL = [A, B, C, D, E];

const CLOCK_JUMP_TICKS = 300 * TICKS_PER_MS;
/** Enough time for one round of vote requests and replies. */
const CAMPAIGN_TICKS = 50 * TICKS_PER_MS;
const TRIES_MAX = 4;
const WAIT_TICKS = 1000 * TICKS_PER_MS;

type Stage = (world: ClusterWorld) => void;

export const FIGURE_EIGHT = {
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
} satisfies Readonly<Record<string, Stage>>;

export type FigureEightStage = keyof typeof FIGURE_EIGHT;

/** Ends each stage on the fate of the term 1 entry at index 2. */
export function narrateEight(passage: ClusterPassage): StepDrafts {
  const { nodes } = passage.after;
  const holders = nodes.filter(({ log }) => entryAt(log, 2)?.term === 1);
  if (passage.action.do !== 'stage' || holders.length === 0) return narrateCluster(passage);
  const ids = holders.map(({ id }) => id);
  const isOverwritten = nodes.some(
    ({ log }) => log.commitIndex >= 2 || log.entries.some(({ replacedTerm }) => replacedTerm === 1),
  );
  const fate = holders.some(({ log }) => log.commitIndex >= 2)
    ? 'and it is committed, because a majority also has a later entry from the leader’s term'
    : isOverwritten
      ? 'because the other servers hold a different entry at its index'
      : ids.length >= majority(ALL.length)
        ? 'which is a majority, but it isn’t committed, because it is from an earlier term'
        : 'which is not a majority, so it isn’t committed';
  return [
    passage.action.stage === '(e) A stays' &&
      leadersOf(passage.before)[0]?.id === A && {
        caption:
          'This time A stays up, and the network heals, so A can replicate its term 3 entry.',
        at: passage.find('net.links'),
        focus: partsOf([A]),
      },
    ...eventSteps(passage, ({ topic }) => !['retry', 'client.return', 'partition'].includes(topic)),
    {
      caption: sentence`${code('x=old')} is stored by ${lettersText(ids)}${ids.length === 1 ? ' alone' : ''}, ${fate}.`,
      focus: partsOf(ids),
    },
  ];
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
