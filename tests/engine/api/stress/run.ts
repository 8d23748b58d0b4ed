// A model test of the public API, in which every feature meets the others, like RocksDB's db_stress.
//
//     run       sessions on one database; the seed chooses the options and a few operations
//     session   open, rounds, and then close, a crash or a power cut in the middle of a round
//     round     overlapping operations, and the checks that need them to have settled
//
// The calls of a session and the contents that the next one recovers form a history, which must have
// a valid order (history.ts).

import type { DiskCall } from '../../../../engine/env/simulated/faults.ts';
import { Random } from '../../../../engine/index.ts';
import { SYNC_MODES } from '../../../../engine/lsm/options.ts';
import { appendBytes } from '../../../../engine/sim/store-model.ts';
import { readRange } from './calls.ts';
import { checkHistory } from './history.ts';
import { Inputs, selection } from './inputs.ts';
import type { Contents, Read } from './model.ts';
import { eraseValues, operationsOf, preload, readEverything, settleAll } from './operations.ts';
import { chooseProfile, type Profile } from './profiles.ts';
import { type Run, Session, type Target } from './session.ts';

const DISK_CALLS = ['create', 'append', 'read', 'sync', 'delete', 'syncDirectory'] as const;
/** A round makes few of these calls, so their errors are scheduled more often, and sooner. */
const RARE_DISK_CALLS: readonly DiskCall[] = ['delete', 'syncDirectory'];
const OPERATIONS_PER_RUN = 120;
/** An operation that takes longer than this hangs. */
const OPERATION_MS_MAX = 300_000;

/** @throws if the database breaks a guarantee */
export async function stress(
  target: Target,
  seed: number,
  log: Run['log'] = () => {},
): Promise<void> {
  const random = new Random(seed);
  const profile = chooseProfile(random);
  const isLocal = target.kind === 'local';
  const run: Run = {
    target,
    random,
    log,
    inputs: new Inputs(random, profile, isLocal),
    sync: profile.options?.sync ?? random.pick(SYNC_MODES),
    losesPower: profile.losesPower ?? false,
    concurrency: profile.concurrency,
    operations: chooseOperations(random, target, profile),
    pauses: ['none', ...selection(random, ['none', 'microtask', 0, 0, 3, 40, 1200] as const, 2)],
    expiring: [],
    replicas: [],
  };
  const options = {
    ...run.inputs.tuning(),
    ...profile.options,
    sync: run.sync,
    blockCacheBytes: random.pick([0, 4096, 1 << 20]),
    openTablesMax: random.pick([2, 256]),
    ...(isLocal && { merge: appendBytes }),
  };
  log(JSON.stringify({ options, operations: run.operations, pauses: run.pauses }));
  const sessions = profile.sessions ?? random.pick([1, 1, 2, 4, 12]);
  let contents: Contents = new Map();
  let session = new Session(run, await target.open(options));
  if (profile.isPreloaded && !session.isCluster) await preload(session);
  for (let left = sessions; left > 0; left--) {
    await use(session, OPERATIONS_PER_RUN / sessions);
    const next = new Session(run, await target.open(options));
    const recovered = await next.timed(() => readRange(next, next.db));
    session.end(session.recovery, recovered);
    checkHistory(contents, session.steps);
    contents = contentsOf(run, recovered);
    session = next;
  }
  await session.db[Symbol.asyncDispose]();
}

/** Returns the name of each chosen operation as many times as its weight. */
function chooseOperations(random: Random, target: Target, { operations }: Profile): string[] {
  const names = Object.keys(operationsOf(target));
  const usual = names.flatMap((name) => Array<string>(operations?.[name] ?? 0).fill(name));
  return ['write', ...usual, ...selection(random, names, operations ? 24 : random.pick([2, 4, 7]))];
}

async function use(session: Session, operations: number): Promise<void> {
  const { random, run } = session;
  const { hardware } = run.target;
  const rounds = random.between(1, 3);
  for (let round = 1; round <= rounds; round++) {
    session.mayBeFull = hardware !== undefined && random.chance(1, 6);
    hardware?.leaveFree(session.mayBeFull ? random.pick([0, 300, 3000, 30_000]) : undefined);
    const isLast = round === rounds;
    if (isLast && !session.mayBeFull && random.chance(1, 3))
      hardware?.cutPower(random.between(1, 200));
    // An error can make the store read-only, which the checks between rounds do not expect.
    if (isLast && hardware !== undefined && random.chance(1, 3))
      for (const call of selection(random, [...DISK_CALLS, ...RARE_DISK_CALLS], 3)) {
        const skipLimit = random.pick(RARE_DISK_CALLS.includes(call) ? [1, 6] : [3, 30]);
        hardware.failNext(call, random.below(skipLimit));
      }
    await overlap(session, Math.ceil(operations / rounds), isLast);
    const checks = session.whenSettled.splice(0).map((check) => check());
    await withinLimit('the end of a listener', settleAll(session, checks));
    if (!isLast) await withinLimit('a check between rounds', checkSettled(session));
  }
  session.completeDurability();
  for (const check of session.whenEnded) check();
}

/** Starts operations without awaiting them, and ends the session near the last one if asked. */
async function overlap(session: Session, count: number, isLast: boolean): Promise<void> {
  const { random, run } = session;
  const operations = operationsOf(run.target);
  const concurrency = run.concurrency ?? random.pick([1, 2, 3, 4, 6]);
  const active = new Set<Promise<void>>();
  const start = (name: string, operation: (session: Session) => Promise<unknown>): void => {
    run.log(`start ${name}`);
    for (const wake of session.whenStarted.splice(0)) wake();
    const call = withinLimit(name, operation(session).catch(session.excuse));
    active.add(call);
    // A failed call stays in the set, which is awaited below.
    call.then(
      () => active.delete(call),
      () => {},
    );
  };
  const startAny = (): void => {
    const name = random.pick(run.operations);
    start(name, operations[name]!);
  };
  for (let left = count; left > 0 && !session.hasLostPower; left--) {
    while (active.size >= concurrency) await Promise.race(active);
    startAny();
    const pause = session.pause();
    if (pause) await pause;
  }
  if (isLast) {
    start('the end of the session', end);
    startAny();
  }
  await Promise.all(active);
}

async function end(session: Session): Promise<void> {
  const { db, random, run } = session;
  const { hardware } = run.target;
  if (hardware && (run.losesPower || random.chance(1, 3))) {
    if (run.losesPower || random.chance(2, 3)) hardware.cutPower(0);
    session.ending = 'crash';
    return db.crash();
  }
  session.ending = 'close';
  const onDurable = session.barrier();
  await Promise.all([db.close(), db.close()]);
  if (session.hasLostPower) return;
  onDurable();
  if (random.chance(1, 2)) hardware?.cutPower(0);
}

async function checkSettled(session: Session): Promise<void> {
  const { db, random, run } = session;
  const { hardware } = run.target;
  await readEverything(session);
  if (session.isCluster) return;
  await session.eventually('every snapshot and scan must be released', async () => {
    const { snapshots, pinnedRunSets } = await db.stats();
    return snapshots + pinnedRunSets === 0;
  });
  if (hardware === undefined) return;
  if (random.chance(1, 4)) await eraseValues(session).catch(session.excuse);
  hardware.leaveFree(undefined);
  if (random.chance(1, 4)) await hardware.expectQuiet();
}

function withinLimit(name: string, call: Promise<unknown>): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${name} must settle`)), OPERATION_MS_MAX);
    timer.unref?.();
    call.finally(() => clearTimeout(timer)).then(() => resolve(), reject);
  });
}

/** Returns the model's contents after a recovery, which hides the values under merges. */
function contentsOf({ expiring }: Run, { seen, fromMs }: Read): Contents {
  const contents: Contents = new Map();
  const pending = expiring.filter(({ expiry }) => expiry!.toMs >= fromMs);
  for (const [key, value] of seen) {
    if (typeof value !== 'string') continue;
    const expiry = pending.find((put) => put.value === value)?.expiry;
    const isUnknown = !/^value.*\.{9}$/.test(value) && pending.some((put) => put.key === key);
    contents.set(key, { value, expiry, isUnknown });
  }
  return contents;
}
