// The six stops of the home page's ten-minute tour. Each stop locates its position in a figure by
// event rather than by index, so it stays valid when the run's length changes.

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
  /** The button label. */
  readonly title: string;
  readonly text: string;
  /** The figure's component in src/figures/, which determines the target page. */
  readonly figure: string;
  readonly scenario: AnyScenario;
  /** Defaults to the scenario's script. */
  readonly actions?: readonly AnyAction[];
  /** Returns the cursor position. Defaults to the end of the run. */
  readonly at?: (entries: Entries) => number;
}

/** Finds the position just after the first event that matches the predicate. */
const after =
  (holds: (event: AnyEvent & Record<string, unknown>) => boolean) => (entries: Entries) =>
    entries.findIndex(({ event }) => holds(event as AnyEvent & Record<string, unknown>)) + 1;

/** Writes five log records, then flips one bit of the fourth. */
const flipped: readonly AnyAction[] = [
  ...logBytes.script,
  flipOf(madeBy(logBytes, logBytes.script).state, 3, 'payload'),
];

/** Writes three orders, two with weaker durability, then cuts the power. */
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

/** Returns a stop's history and cursor position. */
export function momentOf({ scenario, actions = scenario.script, at }: Stop) {
  const history = { ...scriptOf(scenario), actions };
  const { entries } = run(scenario, history);
  return { history, entries, cursor: at?.(entries) ?? entries.length };
}

/** Returns a stop's URL, relative to the base. */
export function addressOf(stop: Stop): string {
  const page = pageOf(stop.figure);
  return `${page}/${encodeLink(stop.scenario.id, momentOf(stop))}`;
}

/** Finds the page that imports a figure, so that the tour survives page splits and renames. */
function pageOf(figure: string): string {
  const path = paths('content/docs/**/*.mdx').find((path) =>
    textOf(path).includes(`/src/figures/${figure}.svelte'`),
  );
  if (path === undefined) throw new Error(`No page shows the figure ${figure}.`);
  return path.replace(/^content\/docs\/|\.mdx$/g, '');
}
