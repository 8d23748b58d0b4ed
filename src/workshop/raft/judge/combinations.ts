// Generates plans from a script. A script tests one rule, but many bugs need two things to go
// wrong together, such as a message from before a restart that reaches a reelected leader.

import { Random } from '../../../kit/engine.ts';
import { Director } from './director.ts';
import { savedBeforeApplied } from './durability.ts';
import { stop } from './faults.ts';
import { expectStableLeader } from './progress.ts';
import { overthrow } from './tactics.ts';
import type { Directed, TestPlan } from './test-plan.ts';
import type { TestRun } from './test-run.ts';
import {
  duplicates,
  earlyTakeover,
  longHistory,
  losses,
  oldMessages,
  reelection,
  restarts,
  rivals,
} from './variations.ts';

/** The seeds count through all subsets of these, for each cluster size. */
const VARIATIONS = [oldMessages, reelection, restarts, duplicates];
/** These often divert a script from its aim, so most runs do without them. */
const OCCASIONAL = [earlyTakeover, losses, rivals];

/** Runs a script with the variations that the seed selects. */
export function combined(script: Directed, index: number): TestPlan {
  return {
    ...script,
    options: ownSeeds(index),
    monitor: savedBeforeApplied,
    faults(run) {
      const { seed } = run.scheduler.cluster.options;
      const director = directorOf(run, script);
      const subset = Math.floor(seed / script.sizes.length);
      if (run.random.chance(1, 6)) longHistory(director);
      for (const [bit, vary] of VARIATIONS.entries()) if ((subset >> bit) & 1) vary(director);
      for (const vary of OCCASIONAL) if (run.random.chance(1, 5)) vary(director);
      script.direct(director);
      if (!hasEnding(run)) challenge(director);
      else if (run.random.chance(1, 2)) for (const node of director.except()) stop(run, node);
    },
    skipsEnding: (run) => !hasEnding(run),
    ending(run) {
      script.ending(run);
      if (script.hasClients && run.random.chance(1, 16)) expectStableLeader(run);
    },
  };
}

/** Runs a script once, and then again for each of its crash points. */
export function withCrashForks(script: Directed, index: number): TestPlan {
  // The cost grows with the square of a run's length, so only the smallest cluster is used.
  const base = {
    ...script,
    sizes: script.sizes.slice(0, 1),
    options: ownSeeds(index),
    skipsEnding: () => true,
  };
  return {
    ...base,
    faults: (run) => script.direct(directorOf(run, script)),
    fork: (crashPoint) => ({
      ...base,
      faults(run) {
        const director = directorOf(run, script);
        restartAt(director, crashPoint);
        script.direct(director);
        if (run.random.chance(1, 2)) overthrow(director);
      },
    }),
  };
}

/** With the same seeds, all the scripts of a case would make the same random choices. */
function ownSeeds(scriptIndex: number): NonNullable<TestPlan['options']> {
  return (seed) => ({ seed: seed + scriptIndex * 2 ** 20 });
}

function directorOf(run: TestRun, { hasClients }: Directed): Director {
  return Object.assign(new Director(run), { hasClients });
}

/** An ending costs more than the script, so only some of the runs check progress. */
function hasEnding({ scheduler }: TestRun): boolean {
  return new Random(scheduler.cluster.options.seed).fork('has ending').chance(1, 3);
}

/** Restarts the server that sends at a crash point, before it can save anything more. */
function restartAt(director: Director, crashPoint: number): void {
  const { run } = director;
  const senders: number[] = [];
  let isReached = false;
  run.listeners.push(({ node }) => {
    if (isReached || run.crashPoints < crashPoint) return;
    isReached = true;
    senders.push(node);
    run.scheduler.crashBeforeNextSave(node);
  });
  director.observers.push(() => director.restart(senders.splice(0)));
}

/** Exposes hidden damage: a leader serves a call with a minority, and its successor reads every key. */
function challenge(director: Director): void {
  const { run, workload } = director;
  const { random, elections } = run;
  if (elections.length === 0 || !director.hasClients) return;
  const { node } = random.pick(elections.slice(-2));
  director.ask(node, workload.anyCall());
  director.talk(node, director.except(node).slice(0, run.majority - 2));
  if (elections.length < run.rules.leadersMax && random.chance(1, 2)) overthrow(director);
  const { leader = node } = run;
  for (const key of run.keys)
    director.commit(leader, director.except(leader), { kind: 'get', key });
}
