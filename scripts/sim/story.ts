// Shrinks a failing run, and prints its actions, its last events and a link to it.

import { writeFileSync } from 'node:fs';
import { toJsonLines } from '../../engine/check/transaction-history.ts';
import { shareLink } from '../../engine/console/share-link.ts';
import { BEHAVIOR_VERSION, DATABASE_BEHAVIOR_VERSION } from '../../engine/sim/behavior.ts';
import { ClientHistory } from '../../engine/sim/client-history.ts';
import { DatabaseHistory } from '../../engine/sim/database/database-history.ts';
import { isFailure, type SwarmVerdict } from '../../engine/sim/run-swarm.ts';
import { SWARM_SCENARIOS } from '../../engine/sim/scenarios.ts';
import { type Shrunk, shrinkRun, type TimedRun } from '../../engine/sim/shrink.ts';
import { historyOf } from '../../engine/sim/swarm.ts';
import { DATABASE, REACTIVE_DATABASE, type SwarmRun, swarmRun } from '../../engine/sim/swarms.ts';
import type { WorldEvent } from '../../engine/trace/events.ts';
import { printEvent } from '../../engine/trace/print.ts';
import { type Recorded, Recorder } from '../../engine/trace/recorder.ts';
import { base, site } from '../build/address.mjs';

/** The input of `--replay`: a scenario, a seed, and optionally actions that replace the seed's. */
export interface StoredRun {
  readonly scenario: string;
  readonly seed: number;
  readonly run?: TimedRun;
}

/** Classifies a failure. Violations of different invariants or checks are different kinds. */
function kindOf(verdict: SwarmVerdict): string {
  if (verdict.kind === 'no progress')
    return `no progress ${verdict.message.replace(/[\d.]+/g, '')}`;
  return verdict.kind === 'violation'
    ? `violation ${verdict.violation.invariant}`
    : `${verdict.kind} ${verdict.kind === 'threw' ? verdict.code : ''}`;
}

/** Returns a minimal run that fails in the same way as the whole run. */
export function shrinkSwarm(swarm: SwarmRun, messages: boolean): Shrunk {
  const { whole } = swarm;
  const kind = kindOf(swarm.run().verdict);
  const needsEnd = kind.startsWith('no progress');
  // Progress is required only after the faults end, so a liveness failure must keep both its
  // duration and the actions that end the faults.
  const recovery = whole.actions.filter(({ atTicks }) => needsEnd && atTicks >= whole.endTicks);
  const complete = ({ actions, endTicks }: TimedRun): TimedRun => ({
    actions: [...actions, ...recovery].sort((a, b) => a.atTicks - b.atTicks),
    endTicks: needsEnd ? whole.endTicks : endTicks,
  });
  const { run, runs } = shrinkRun(
    { ...whole, actions: whole.actions.filter((action) => !recovery.includes(action)) },
    (candidate) => {
      const { verdict, ticks, delivered } = swarm.run({ run: complete(candidate), messages });
      if (!isFailure(verdict) || kindOf(verdict) !== kind) return undefined;
      return { atTicks: Math.min(ticks, whole.endTicks), delivered };
    },
    { messages },
  );
  return { run: complete(run), runs };
}

/** Returns the client history of a seed as JSON Lines. */
export function clientHistory(name: string, seed: number): string {
  const calls = new ClientHistory();
  const transactions = new DatabaseHistory();
  swarmRun(name, seed).run({
    onEntry(entry) {
      calls.see(entry);
      transactions.see(entry);
    },
  });
  return SWARM_SCENARIOS.has(name) ? calls.toJsonLines() : toJsonLines(transactions.records());
}

/** Runs it and prints its actions and its last `lines` events. */
export function tell({ scenario: name, seed, run }: StoredRun, lines: number): SwarmVerdict {
  const recorder = new Recorder<WorldEvent>();
  const { verdict } = swarmRun(name, seed).run({
    ...(run === undefined ? {} : { run }),
    onEntry({ node, timeTicks, event }) {
      recorder.node = node;
      recorder.timeTicks = timeTicks;
      recorder.trace(event);
    },
  });
  for (const { atTicks, action } of run?.actions ?? [])
    console.log(`  at ${atTicks}: ${JSON.stringify(action)}`);
  for (const entry of recorder.entries.slice(-lines)) console.log(lineOf(entry));
  console.log(`${verdict.kind}${verdict.kind === 'ok' ? '' : `: ${verdict.message}`}`);
  console.log(`${recorder.entries.length} events, trace hash ${recorder.hash}`);
  return verdict;
}

function lineOf({ index, node, timeTicks, event }: Recorded<WorldEvent>): string {
  return `  ${String(index).padStart(6)} ${String(timeTicks).padStart(9)}  ${node}  ${printEvent(event)}`;
}

/** Writes a run to a file that `--replay` reads. */
export function store(stored: StoredRun, path: string): void {
  writeFileSync(path, `${JSON.stringify(stored)}\n`);
}

/** Returns the URL of the page that replays a scenario, based on SITE_URL and BASE_PATH. */
function pageOf(name: string): string {
  return `${site}${base}lab/${SWARM_SCENARIOS.has(name) ? 'world' : 'database'}/`;
}

/** The URL that replays the seed's plan or a shrunk history. Empty for a scenario that has no page. */
export function linkOf(
  { scenario: name, seed, run }: StoredRun,
  page: string = pageOf(name),
): string {
  // The lab has this scenario's world but not its plan, so the link must list the actions.
  if (name === REACTIVE_DATABASE) return run ? linkOf({ scenario: DATABASE, seed, run }, page) : '';
  if (name !== DATABASE && !SWARM_SCENARIOS.has(name)) return '';
  const actions = run
    ? historyOf(run.actions, run.endTicks)
    : [{ do: 'stage' as const, stage: 'plan' }];
  const [figure, version] =
    name === DATABASE
      ? ['swarm-cluster', DATABASE_BEHAVIOR_VERSION]
      : [`swarm-${name}`, BEHAVIOR_VERSION];
  return `${page}${shareLink(figure, { version, seed, actions, cursor: 0 })}`;
}
