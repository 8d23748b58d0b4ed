// The tour of ten minutes on the home page: six moments of figures that are in the book. Each is
// found by what happens there, so it stays the same moment when a run gets longer or shorter.

import type { Recorded } from '../../engine/index.ts';
import { madeBy } from '../exercise/history.ts';
import { transfer, whenCounted } from '../figures/distribution/commit/transfer.ts';
import { election } from '../figures/distribution/election/scenario.ts';
import { figureEight } from '../figures/distribution/replication/scenario.ts';
import { type PromiseAction, promise } from '../figures/durability/acknowledged-writes/scenario.ts';
import { flipOf, logBytes } from '../figures/durability/log-bytes/scenario.ts';
import { memtable } from '../figures/tree/memtable/scenario.ts';
import { run, scriptOf } from '../player/history.ts';
import { encodeLink } from '../player/link.ts';
import type { AnyAction, AnyEvent, AnyScenario } from '../player/scenario.ts';
import { paths, textOf } from './status/source.ts';

type Entries = readonly Recorded<AnyEvent>[];

export interface Stop {
  /** What the button says. */
  readonly title: string;
  readonly text: string;
  /** The figure's component, in src/figures/: it says which page the link leads to. */
  readonly figure: string;
  readonly scenario: AnyScenario;
  /** The scenario's own script if absent. */
  readonly actions?: readonly AnyAction[];
  /** How many events in; the end if absent. */
  readonly at?: (entries: Entries) => number;
}

/** Right after the first event for which this holds. */
const after =
  (holds: (event: AnyEvent & Record<string, unknown>) => boolean) => (entries: Entries) =>
    entries.findIndex(({ event }) => holds(event as AnyEvent & Record<string, unknown>)) + 1;

/** Five records in a log, and then one bit of the fourth has changed. */
const flipped: readonly AnyAction[] = [
  ...logBytes.script,
  flipOf(madeBy(logBytes, logBytes.script).state, 3, 'payload'),
];

/** Three orders, two of them with a promise that is worth less, and then a power cut. */
const toldAndLost: readonly PromiseAction[] = [
  { do: 'write', sync: 'none' },
  { do: 'write', sync: 'full' },
  { do: 'write', sync: 'none' },
  { do: 'cut' },
  { do: 'restart', survive: 'nothing' },
];

export const stops: readonly Stop[] = [
  {
    title: 'Cut the power',
    text: 'A program was told three times that its order was written, and then the power went. One order is gone, and you can see why.',
    figure: 'durability/acknowledged-writes/Promise',
    scenario: promise,
    actions: toldAndLost,
  },
  {
    title: 'Flip a bit',
    text: 'One bit on the disk has changed, as happens on real disks. A checksum finds it, and the database refuses to open rather than return a wrong value.',
    figure: 'durability/log-bytes/LogBytes',
    scenario: logBytes,
    actions: flipped,
  },
  {
    title: 'Watch a table being born',
    text: 'Six writes were collected in memory and written to disk as one sorted file. At this moment, the file becomes part of the database.',
    figure: 'tree/memtable/Memtable',
    scenario: memtable,
    at: after(({ type }) => type === 'manifest.edit'),
  },
  {
    title: 'Elect a leader',
    text: 'Five servers have started, and none of them is in charge. Server D has just received its third vote, which makes it the leader.',
    figure: 'distribution/election/Election',
    scenario: election,
    at: after(({ type, role }) => type === 'raft.role' && role === 'leader'),
  },
  {
    title: 'Lose an entry that three of five had',
    text: 'Three of five servers had the same entry, and a new leader makes them drop it. Step back to see how, and why no client was told that its write was safe.',
    figure: 'distribution/replication/FigureEight',
    scenario: figureEight,
    at: after(({ type }) => type === 'raft.truncate'),
  },
  {
    title: 'Kill a server during a transfer',
    text: 'Ann sends Bob 30, and a server dies on the way. Choose any other server and moment: the sum is still 200.',
    figure: 'distribution/commit/Transfer',
    scenario: transfer,
    at: whenCounted as (entries: Entries) => number,
  },
];

/** Where it happens, and how many events in. */
export function momentOf({ scenario, actions = scenario.script, at }: Stop) {
  const history = { ...scriptOf(scenario), actions };
  const { entries } = run(scenario, history);
  return { history, entries, cursor: at?.(entries) ?? entries.length };
}

/** The address of a stop, below the base. */
export function addressOf(stop: Stop): string {
  const page = pageOf(stop.figure);
  return `${page}/${encodeLink(stop.scenario.id, momentOf(stop))}`;
}

/** The page that has this figure: pages are split and renamed, and the tour follows. */
function pageOf(figure: string): string {
  const path = paths('content/docs/**/*.mdx').find((path) =>
    textOf(path).includes(`/src/figures/${figure}.svelte'`),
  );
  if (path === undefined) throw new Error(`No page shows the figure ${figure}.`);
  return path.replace(/^content\/docs\/|\.mdx$/g, '');
}
