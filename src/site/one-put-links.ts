// What the one-put figure takes from other pages: a benchmark result, and the link target of each
// phase, which is a figure at the point that explains the phase. Figures that accept any key get the
// reader's key. This module imports all of those figures, so it is used only at build time.

import { committed } from '../chapters/distribution/commit/facts.ts';
import { transfer } from '../chapters/distribution/commit/transfer-scenario.ts';
import { messages } from '../chapters/distribution/messages/scenario.ts';
import { replication } from '../chapters/distribution/replication/scenario.ts';
import { promise } from '../chapters/durability/acknowledged-writes/scenario.ts';
import { groupCommit } from '../chapters/durability/group-commit/scenario.ts';
import { logBytes } from '../chapters/durability/log-bytes/scenario.ts';
import { NAMES, order } from '../chapters/memory/order/scenario.ts';
import { ANY_KEY, type PieceLink } from '../chapters/operation/one-put/keyed-link.ts';
import type { PieceId } from '../chapters/operation/one-put/pieces.ts';
import { compaction } from '../chapters/tree/compaction/scenario.ts';
import { memtable } from '../chapters/tree/memtable/scenario.ts';
import { tableLookup } from '../chapters/tree/table/scenario.ts';
import { FIRST_CLIENT, TICKS_PER_MS } from '../kit/engine.ts';
import { EVENTS_MAX, run, scriptOf } from '../kit/play/history.ts';
import type { AnyAction, AnyScenario } from '../kit/play/scenario.ts';
import { results } from '../labs/benchmarks/data.ts';

interface Moment {
  /** The complete history. Defaults to the figure's script. */
  readonly actions?: readonly AnyAction[];
  /** The number of events played. Defaults to the figure's opening position. */
  readonly cursor?: number;
}

function link(page: string, scenario: AnyScenario, { actions, cursor }: Moment = {}): PieceLink {
  const script = scriptOf(scenario);
  const opens = () => {
    const { entries } = run(scenario, script);
    return scenario.poster?.(entries) ?? entries.length;
  };
  return {
    page,
    figure: scenario.id,
    history: actions ? { ...script, actions } : script,
    cursor: cursor ?? opens(),
  };
}

const END = { cursor: EVENTS_MAX };
const puts = NAMES.slice(0, 9).map((key) => ({ do: 'put', key }));
const wait = { do: 'run', ticks: 330 * TICKS_PER_MS };
const replicated = {
  do: 'put',
  client: FIRST_CLIENT,
  key: ANY_KEY,
  value: '1',
  forTicks: 70 * TICKS_PER_MS,
};
const synced = { do: 'write', sync: 'full' };

export const LINKS: Readonly<Record<PieceId, PieceLink>> = {
  bytes: link('memory/order/', order, { actions: [...puts, { do: 'put', key: ANY_KEY }], ...END }),
  message: link('distribution/messages/', messages),
  log: link('durability/log-bytes/', logBytes),
  sync: link('durability/acknowledged-writes/', promise, { actions: [synced], ...END }),
  majority: link('distribution/replication/', replication, {
    actions: [wait, replicated],
    ...END,
  }),
  memtable: link('tree/memtable/', memtable),
  done: link('distribution/commit/', transfer, committed),
  group: link('durability/group-commit/', groupCommit),
  table: link('tree/table/', tableLookup, END),
  merge: link('tree/compaction/', compaction),
};

const inserts = results.micro.find(({ name }) => name.startsWith('sorted inserts'));
const thousandPerSecond = inserts?.rows.find(({ name }) => name.startsWith('memtable'))?.value ?? 0;

/** Microseconds per memtable insert. */
export const INSERT_US = 1_000 / thousandPerSecond;
