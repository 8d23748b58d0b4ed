// Numbers and link targets for the group commit page, computed by running the engine.

import { run, scriptOf } from '../../../kit/play/history.ts';
import { recorded } from '../../../kit/recorded.ts';
import { measureAll, measureAt } from '../../../kit/sweep/sweep.ts';
import { groupCommit, loadUnder, RULES } from './scenario.ts';
import { latencyAgainstGroup, measureLoad } from './sweeps.ts';
import { msText, TICKS_PER_MS } from './time.ts';

export const KNOWN_LATENCY = recorded('group-commit/latency', () =>
  measureAll(latencyAgainstGroup),
);

const load = groupCommit.script.find((action) => action.do === 'serve');

export const SYNC = msText(RULES.syncTicks);
export const CLIENTS = load?.clients ?? 0;
export const EVERY = msText(load?.everyTicks ?? 0);
/** The disk's maximum sync rate, and the clients' arrival rate. */
export const SYNCS_A_SECOND = (1000 * TICKS_PER_MS) / RULES.syncTicks;
export const CLIENTS_A_SECOND = Math.round((1000 * TICKS_PER_MS) / (load?.everyTicks ?? 1));

/** The first figure's load, with a separate sync for each client. */
export const ALONE = loadUnder({ groupMax: 1 }, {});
export const SMALL_LOG_BYTES = 512;
/** The same load with a log small enough to rotate. */
export const ROTATING = loadUnder({ logBytes: SMALL_LOG_BYTES }, {});

const runOf = (actions: typeof ALONE) => run(groupCommit, { ...scriptOf(groupCommit), actions });

const together = measureLoad(runOf(loadUnder({}, {})).entries);
const alone = measureLoad(runOf(ALONE).entries);
const rotating = measureLoad(runOf(ROTATING).entries);

export const TOGETHER_P99 = msText(together['p99'] ?? 0);
export const ALONE_P99 = msText(alone['p99'] ?? 0);
export const ROTATING_P99 = msText(rotating['p99'] ?? 0);
export const TOGETHER_SYNCS = Math.round(((together['syncs'] ?? 0) * CLIENTS) / 100);

/** Measures the sweep's load with this arrival interval and commit delay. */
function measureDelay(everyTicks: number, waitTicks: number) {
  const values = measureAt(latencyAgainstGroup, { everyTicks, waitTicks });
  return { p99: msText(values['p99'] ?? 0), syncs: values['syncs'] ?? 0 };
}
export const IDLE = { every: msText(40), at: measureDelay(40, 0), waiting: measureDelay(40, 40) };
export const BUSY = { every: msText(2), at: measureDelay(2, 0), waiting: measureDelay(2, 40) };
export const WAIT = msText(40);
