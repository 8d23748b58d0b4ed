// The `sql` swarm scenario: clients change a table while another one builds and drops its indexes.
// The cluster and its faults are those of the database swarm (sim/database/database-plan.ts).
//
//     |--------------------- safety ---------------------|------- liveness -------|
//      two clients insert, update and delete rows; one     no faults: an interrupted
//      builds ordinary and unique indexes, and crashes     build must finish
//
// The indexes are checked after every commit (index-checker.ts).

import { Random } from '../../base/random.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import { type DatabasePlan, drawDatabase } from '../../sim/database/database-plan.ts';
import type { Harness } from '../../sim/database/database-swarm.ts';
import { databaseNodes } from '../../sim/database/database-world.ts';
import type { TimedAction } from '../../sim/nemesis.ts';
import type { SwarmVerdict } from '../../sim/run-swarm.ts';
import type { SqlCall } from '../../sim/workload/programs.ts';
import type { World } from '../../sim/world.ts';
import { type SimulatedSqlOptions, sqlWorld } from './client.ts';
import { IndexChecker } from './index-checker.ts';
import type { Shortcut } from './transaction.ts';

const ROWS = 24;
/** The number of values of the `code` column, at which some unique builds meet a duplicate. */
const CODES = 300;
const SHELVES = 5;

const CREATE_TABLE =
  'CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY, shelf INTEGER, code INTEGER)';
const FILL_TABLE = `INSERT INTO items VALUES ${Array.from(
  { length: ROWS },
  (_, i) => `(${i + 1}, ${i % SHELVES}, ${i})`,
).join(', ')} ON CONFLICT DO NOTHING`;
const BUILD_BY_SHELF = 'CREATE INDEX IF NOT EXISTS by_shelf ON items (shelf, code DESC)';
const BUILD_BY_CODE = 'CREATE UNIQUE INDEX IF NOT EXISTS by_code ON items (code)';

const RETRY_TICKS = 200 * TICKS_PER_MS;
const BUILD_TICKS_MAX = 30_000 * TICKS_PER_MS;

/** Returns the plan and the checks of one run. With a `shortcut`, some seeds must fail. */
export function sqlRun(
  seed: number,
  shortcut?: Shortcut,
): { plan: DatabasePlan; harness: Harness } {
  const base = drawDatabase(seed);
  const random = new Random(seed).fork('sql');
  const [builder, ...writers] = databaseNodes(base.setup).clients as [NodeId, ...NodeId[]];
  const actions = [
    ...base.actions.filter(({ action }) => action.do !== 'command'),
    ...drawBuilds(random.fork('builds'), builder, base.healTicks),
    ...writers.flatMap((node) => drawWrites(random.fork(`writer ${node}`), node, base.healTicks)),
  ].sort((a, b) => a.atTicks - b.atTicks);
  const limits = { backfillRowsMax: random.pick([2, 5, 12]) };
  return { plan: { ...base, actions }, harness: harnessOf({ limits, shortcut }, builder) };
}

function harnessOf(options: SimulatedSqlOptions, builder: NodeId): Harness {
  return (setup) => {
    const checker = new IndexChecker();
    const world = sqlWorld(
      {
        ...setup,
        trace(event) {
          checker.see(event);
          if (event.type === 'sql.result' && event.error?.code === 'FERRIS_CORRUPTION')
            checker.problem ??= event.error.message;
          setup.trace?.(event);
        },
      },
      options,
    );
    return { world, check: () => finishBuild(world, checker, builder) };
  };
}

/** Repeats CREATE INDEX until the index is readable, and then reports the checker's verdict. */
function finishBuild(world: World, checker: IndexChecker, node: NodeId): SwarmVerdict | undefined {
  const isBuilt = () =>
    checker.tables[0]?.indexes.some(
      ({ name, state }) => name === 'by_shelf' && state === 'readable',
    );
  const deadlineTicks = world.nowTicks + BUILD_TICKS_MAX;
  while (!isBuilt() && world.violation === undefined && world.nowTicks < deadlineTicks) {
    world.act(sqlAction(node, `${CREATE_TABLE}; ${BUILD_BY_SHELF}`));
    world.run(RETRY_TICKS);
  }
  const { problem: message } = checker;
  if (message !== undefined) {
    const violation = { invariant: 'answers are right', message, entries: [] } as const;
    return { kind: 'violation', message, violation };
  }
  return isBuilt() ? undefined : { kind: 'no progress', message: 'the index build did not finish' };
}

/** Two connections change the schema, so builds also race with each other and with DROP INDEX. */
function drawBuilds(random: Random, node: NodeId, endTicks: number): TimedAction[] {
  const actions: TimedAction[] = [];
  for (let atTicks = 0; atTicks < endTicks; atTicks += random.between(20, 200) * TICKS_PER_MS) {
    if (random.chance(1, 8))
      actions.push(
        { atTicks, action: { do: 'crash', node } },
        { atTicks, action: { do: 'restart', node } },
      );
    const change = random.pick([
      BUILD_BY_SHELF,
      BUILD_BY_CODE,
      `DROP INDEX IF EXISTS by_shelf; ${BUILD_BY_SHELF}`,
      `DROP INDEX IF EXISTS by_code; ${FILL_TABLE}; ${BUILD_BY_CODE}`,
    ]);
    // A fault can make any statement fail, so the table is created again until that has succeeded.
    const text =
      actions.length < 8 ? `${CREATE_TABLE}; ${FILL_TABLE}` : `${CREATE_TABLE}; ${change}`;
    actions.push({ atTicks, action: sqlAction(node, text, random.pick(['a', 'b'])) });
  }
  return actions;
}

/** One connection commits each statement. Another keeps transactions open across schema changes. */
function drawWrites(random: Random, node: NodeId, endTicks: number): TimedAction[] {
  const actions: TimedAction[] = [];
  const pause = (msMax: number) => random.between(1, msMax * TICKS_PER_MS);
  const pauseMsMax = random.pick([30, 100]);
  for (let atTicks = pause(pauseMsMax); atTicks < endTicks; atTicks += pause(pauseMsMax))
    actions.push({ atTicks, action: sqlAction(node, drawStatement(random)) });
  let isOpen = false;
  for (let atTicks = pause(150); atTicks < endTicks; atTicks += pause(150)) {
    const text = isOpen ? 'COMMIT' : `BEGIN; ${drawStatement(random)}; ${drawStatement(random)}`;
    actions.push({ atTicks, action: sqlAction(node, text, 'slow') });
    isOpen = !isOpen;
  }
  return actions;
}

function drawStatement(random: Random): string {
  const id = random.between(1, ROWS + 4);
  const shelf = random.below(SHELVES);
  const code = random.chance(1, 8) ? 'NULL' : random.below(CODES);
  return random.pick([
    `INSERT INTO items (shelf, code) VALUES (${shelf}, ${code})`,
    `INSERT INTO items VALUES (${id}, ${shelf}, ${code}) ON CONFLICT (id) DO UPDATE SET code = excluded.code`,
    `UPDATE items SET shelf = ${shelf} WHERE id = ${id}`,
    `UPDATE items SET code = ${code} WHERE id = ${id}`,
    `UPDATE items SET shelf = ${shelf} WHERE code = ${random.below(ROWS)}`,
    `DELETE FROM items WHERE id = ${id}`,
    `SELECT * FROM items WHERE shelf = ${shelf}`,
  ]);
}

function sqlAction(node: NodeId, text: string, connection = ''): TimedAction['action'] {
  const command: SqlCall = { run: 'sql', text, connection };
  return { do: 'command', node, command };
}
