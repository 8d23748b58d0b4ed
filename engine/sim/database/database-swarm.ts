// Swarm runs of the distributed database, which inject faults and check every result.
//
//     |------------- safety -------------|-------- liveness --------|
//      transactions of all kinds, range    no faults: a transaction commits, every range is fully
//      splits and moves, server crashes,   replicated, all servers catch up, watches fire, a
//      a lost disk, slow backups, and      backup completes, and the data matches the log
//      the faults of the nemesis
//
// The read window is half a second instead of five, and ranges are split at a few keys, so that a
// run of a few seconds covers what would otherwise take a day.

import { compareBytes, show } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import { checkSerializable } from '../../check/serializable.ts';
import type { AdminCall } from '../../distributed/client/admin.ts';
import type { CoordinatorView } from '../../distributed/coordinator/coordinator.ts';
import type { Range } from '../../distributed/coordinator/range-map.ts';
import { nameDatabaseMessage } from '../../distributed/name-message.ts';
import type { ServerId } from '../../distributed/records.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import { type NodeId, TICKS_PER_MS } from '../../env/program.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { TimedAction } from '../nemesis.ts';
import type { RunSwarmOptions, SwarmOutcome, SwarmVerdict } from '../run-swarm.ts';
import { followPlan } from '../swarm.ts';
import type { BackupCall } from '../workload/backup-client.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { World } from '../world.ts';
import { DatabaseHistory } from './database-history.ts';
import { DatabaseOracle } from './database-oracle.ts';
import { ACCOUNTS, AMOUNT, type DatabasePlan, REPLICATION_FACTOR } from './database-plan.ts';
import { DatabaseWatches } from './database-watches.ts';
import { type DatabaseSetup, databaseNodes, databaseWorld, programOf } from './database-world.ts';

const POLL_TICKS = 50 * TICKS_PER_MS;
/** The interval at which the liveness phase repeats its requests, since one may fail. */
const RETRY_TICKS = 500 * TICKS_PER_MS;

/** Called after every step. A verdict ends the run. */
export type Monitor = () => SwarmVerdict | undefined;

/**
 * Creates the world of a run, and optionally a check to run after the planned faults. Any verdict
 * of the check ends the run, so `ok` skips the liveness phase.
 */
export type Harness = (options: Parameters<typeof databaseWorld>[0]) => {
  readonly world: World;
  readonly check?: () => SwarmVerdict | undefined;
  readonly monitor?: Monitor | undefined;
};

/** Runs a plan to its verdict. */
export function runDatabase(
  plan: DatabasePlan,
  options: RunSwarmOptions = {},
  harness: Harness = (setup) => ({ world: databaseWorld(setup) }),
): SwarmOutcome {
  const listener = new Listener(plan, options);
  const { world, check, monitor } = harness({
    ...plan.setup,
    seed: plan.seed,
    trace: listener.onEvent,
    stamp: listener.stamp,
    describe: listener.describe,
    onStep: () => {
      listener.failure ??= monitor?.();
      listener.stopIfBroken(world);
    },
  });
  const isComplete = followPlan(world, plan, options.run);
  const failure = isComplete && world.violation === undefined ? check?.() : undefined;
  listener.failure ??= failure;
  listener.stopIfBroken(world);
  const stuck =
    isComplete && world.violation === undefined ? checkLiveness(world, plan, listener) : undefined;
  return {
    verdict: listener.failure ?? verdictOf(listener.history, stuck),
    ticks: world.nowTicks,
    events: world.events,
    steps: world.steps,
    operations: listener.history.count,
    delivered: listener.delivered,
  };
}

function verdictOf(history: DatabaseHistory, stuck: string | undefined): SwarmVerdict {
  const mismatch = history.lie();
  if (mismatch !== undefined) return { kind: 'not linearizable', message: mismatch };
  const { verdict, anomaly } = checkSerializable(history.records());
  if (verdict === 'not serializable' || verdict === 'serializable')
    return {
      kind: 'not linearizable',
      message: `${anomaly?.name}: ${anomaly?.reasons.join('; ')}`,
    };
  if (stuck !== undefined) return { kind: 'no progress', message: stuck };
  return verdict === 'unknown'
    ? { kind: verdict, message: 'the history is too complex to check' }
    : { kind: 'ok' };
}

/** Runs the liveness phase. Returns the condition that is unmet at the deadline, if any. */
function checkLiveness(
  world: World,
  { setup, lost = [], healTicks, endTicks }: DatabasePlan,
  listener: Listener,
) {
  const { clients, storage } = databaseNodes(setup);
  const node = clients.at(-1) as NodeId;
  const send = (command: ProgramCall | AdminCall | BackupCall) =>
    world.act({ do: 'command', node, command });
  let missing = 'no request was sent';
  let sendAtTicks = 0;
  const deadlineTicks = world.nowTicks + endTicks - healTicks;
  const before = listener.sums;
  while (world.violation === undefined && world.nowTicks < deadlineTicks) {
    if (world.nowTicks >= sendAtTicks) {
      for (const server of storage) send({ admin: 'drain', node: server, isWanted: false });
      send({ run: 'sum', accounts: ACCOUNTS });
      if (listener.missingBackup() !== undefined)
        send({ backup: 'slow', pageEntries: 10, pauseMs: 0 });
      sendAtTicks = world.nowTicks + RETRY_TICKS;
    }
    world.run(POLL_TICKS);
    missing =
      listener.sums === before
        ? 'no transaction has committed'
        : (findLagging(world, setup, lost) ??
          listener.watches.overdue() ??
          listener.missingBackup() ??
          '');
    if (missing === '') return undefined;
  }
  return `${missing} ${(endTicks - healTicks) / TICKS_PER_MS} ms after the faults ended`;
}

/** Describes the first under-replicated range, or lagging or misreporting storage server, if any. */
function findLagging(
  world: World,
  setup: DatabaseSetup,
  lost: readonly NodeId[],
): string | undefined {
  const nodes = databaseNodes(setup);
  const survives = (node: NodeId) => !lost.includes(node);
  const storage = nodes.storage.filter(survives);
  const views = nodes.coordinators
    .filter(survives)
    .map((node) => programOf<CoordinatorView>(world, node));
  const state = views
    .map((view) => view?.machine?.state)
    .sort((a, b) => (b?.version ?? 0) - (a?.version ?? 0))[0];
  if (state === undefined) return 'there is no coordinator';
  for (const range of state.map.ranges) {
    const there = range.replicas.filter(({ server, serves }) => {
      const node = state.servers.get(server)?.node ?? 0;
      return serves && survives(node) && hasCopy(programOf(world, node), server, range);
    });
    if (there.length < Math.min(REPLICATION_FACTOR, storage.length))
      return `the range from ${show(range.start)} has too few replicas`;
  }
  for (const node of storage) {
    const { error } = world.node(node);
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) continue; // it stopped on a damaged disk
    const { applied = 0, loads = [] } = programOf<StorageView>(world, node) ?? {};
    if (applied < state.version - 20) return `storage server ${node} is at version ${applied}`;
    // The controller finds a range's load by binary search, and cannot split a range without it.
    if (loads.some(({ start }, i) => compareBytes(loads[i - 1]?.start ?? start, start) > 0))
      return `storage server ${node} reports its ranges out of order`;
  }
  return undefined;
}

/** Reports whether the node still has this server ID and a complete replica of the range. */
function hasCopy(view: StorageView | undefined, server: ServerId, { start, end }: Range): boolean {
  return (
    view?.id === server &&
    view.replicas.some(
      (replica) =>
        replica.copiedTo === undefined &&
        compareBytes(replica.start, start) <= 0 &&
        (replica.end === undefined || (end !== undefined && compareBytes(end, replica.end) <= 0)),
    )
  );
}

function isBackup(action: TimedAction['action']): boolean {
  return action.do === 'command' && 'backup' in (action.command as object);
}

/** The total balance must be 0 before the accounts are opened, and constant afterward. */
function checkTotal(sum: number, version: number): string | undefined {
  if (sum === 0 || sum === ACCOUNTS * AMOUNT) return undefined;
  return `the total balance is ${sum} at version ${version}`;
}

const NO_LABEL = { name: '', note: '' };

/** Checks every trace event, and records the first failure. */
class Listener {
  readonly history = new DatabaseHistory();
  failure: SwarmVerdict | undefined;
  readonly delivered: { message: number; sentAtTicks: number }[] = [];
  /** The number of committed transactions that summed all accounts. */
  sums = 0;
  readonly #oracle = new DatabaseOracle();
  readonly watches = new DatabaseWatches(this.#oracle);
  readonly #options: RunSwarmOptions;
  readonly #expectedCodes: RegExp;
  /** Servers whose disk was damaged or replaced. Only they may report FERRIS_CORRUPTION. */
  readonly #corrupted = new Set<NodeId>();
  readonly #sentAtTicks = new Map<number, number>();
  readonly #healTicks: number;
  #isSaved: boolean;
  #index = 0;
  #node: NodeId = 0;
  #timeTicks = 0;

  constructor({ faults, actions, healTicks }: DatabasePlan, options: RunSwarmOptions) {
    this.#options = options;
    this.#healTicks = healTicks;
    this.#isSaved = !actions.some(({ action }) => isBackup(action));
    this.#expectedCodes = faults.some(({ kind }) => kind === 'failing disk') ? /^FERRIS_IO$/ : /^$/;
  }

  /** Returns a message if the run has backups but none has succeeded since the faults ended. */
  missingBackup(): string | undefined {
    return this.#isSaved ? undefined : 'no backup is complete';
  }

  readonly stamp = (node: NodeId, timeTicks: number): void => {
    this.#node = node;
    this.#timeTicks = timeTicks;
  };

  readonly describe = (bytes: Uint8Array) => {
    if (this.#options.onEntry === undefined) return NO_LABEL;
    return nameDatabaseMessage(bytes);
  };

  readonly onEvent = (event: WorldEvent): void => {
    const entry = { index: this.#index++, node: this.#node, timeTicks: this.#timeTicks, event };
    this.#options.onEntry?.(entry);
    const wrong = this.#checkEvent(event) ?? this.history.see(entry) ?? this.watches.see(entry);
    if (wrong !== undefined) this.#fail(wrong, entry.index);
    if (event.type === 'disk.rot' || event.type === 'node.disk.replace')
      this.#corrupted.add(this.#node);
    const isRefusal =
      event.type === 'node.fail' &&
      event.code === 'FERRIS_CORRUPTION' &&
      this.#corrupted.has(this.#node);
    if (event.type === 'node.fail' && !isRefusal && !this.#expectedCodes.test(event.code))
      this.failure ??= {
        kind: 'threw',
        code: event.code,
        message: `server ${this.#node}: ${event.message}`,
      };
    if (this.#options.messages === true) this.#recordDelivery(event);
  };

  /** Halts the simulation after a failure. */
  stopIfBroken(world: World): void {
    const { failure } = this;
    if (failure === undefined || world.violation !== undefined) return;
    const message = failure.kind === 'ok' ? '' : failure.message;
    const known = failure.kind === 'violation' ? failure.violation : undefined;
    world.violate(known ?? { invariant: 'no program throws', message, entries: [] });
  }

  #checkEvent(event: WorldEvent): string | undefined {
    if (event.type === 'coordinator.apply') return this.#oracle.apply(event);
    if (event.type === 'storage.read') return this.#oracle.check(event);
    if (event.type === 'storage.corrupt') return this.#falseCorruption(event.reason);
    if (event.type === 'backup.end' && event.outcome === 'ok') {
      this.#isSaved ||= this.#timeTicks >= this.#healTicks;
      return checkTotal(event.sum, event.version);
    }
    const isSum = event.type === 'transaction.end' && event.call === 'sum';
    if (!isSum || event.outcome !== 'committed') return undefined;
    this.sums++;
    return checkTotal(Number(event.value), event.version);
  }

  /** A rebuild would otherwise hide a bug that damages a store on an intact disk. */
  #falseCorruption(reason: string): string | undefined {
    const node = this.#node;
    if (this.#corrupted.has(node)) return undefined;
    return `server ${node} reports corruption on an intact disk: ${reason}`;
  }

  #fail(message: string, index: number): void {
    const violation = { invariant: 'answers are right', message, entries: [index] } as const;
    this.failure ??= { kind: 'violation', message, violation };
  }

  #recordDelivery(event: WorldEvent): void {
    if (event.type === 'net.send') this.#sentAtTicks.set(event.message, this.#timeTicks);
    if (event.type !== 'net.deliver') return;
    const sentAtTicks = this.#sentAtTicks.get(event.message);
    if (sentAtTicks !== undefined) this.delivered.push({ message: event.message, sentAtTicks });
  }
}
