// Swarm runs of the distributed database: everything goes wrong, and every answer is checked.
//
//     |------------- safety -------------|-------- liveness --------|
//      transactions of all kinds, ranges   all is well: a transaction commits, every range has its
//      split and move, servers come and    copies, all servers have followed, who watches a key is
//      go, one loses its disk, backups     told of its change, a backup is complete, and what is
//      take their time, the nemesis        there is what the log says
//      does its worst
//
// The window in which versions can be read is half a second in place of five, and ranges are cut
// when they hold a few keys, so that a run of seconds has what a day has.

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
import { play } from '../swarm.ts';
import type { BackupCall } from '../workload/backup-client.ts';
import type { ProgramCall } from '../workload/programs.ts';
import type { World } from '../world.ts';
import { DatabaseHistory } from './database-history.ts';
import { DatabaseTruth } from './database-oracle.ts';
import { ACCOUNTS, AMOUNT, COPIES, type DatabasePlan } from './database-plan.ts';
import { DatabaseWatches } from './database-watches.ts';
import { type DatabaseSetup, databaseNodes, databaseWorld, programOf } from './database-world.ts';

const LOOK_TICKS = 50 * TICKS_PER_MS;
/** A client that had bad luck is asked again. */
const ASK_TICKS = 500 * TICKS_PER_MS;

/**
 * Creates the world of a run, and optionally a check to run after the planned faults. Any verdict
 * of the check ends the run, so `ok` skips the liveness phase.
 */
export type Harness = (options: Parameters<typeof databaseWorld>[0]) => {
  readonly world: World;
  readonly check?: () => SwarmVerdict | undefined;
};

/** Runs a plan to its verdict. */
export function runDatabase(
  plan: DatabasePlan,
  options: RunSwarmOptions = {},
  harness: Harness = (setup) => ({ world: databaseWorld(setup) }),
): SwarmOutcome {
  const listener = new Listener(plan, options);
  const { world, check } = harness({
    ...plan.setup,
    seed: plan.seed,
    trace: listener.hear,
    stamp: listener.stamp,
    describe: listener.describe,
    onStep: () => listener.stopIfBroken(world),
  });
  const isWhole = play(world, plan, options.run);
  const failure = isWhole && world.violation === undefined ? check?.() : undefined;
  listener.failure ??= failure;
  listener.stopIfBroken(world);
  const stuck =
    isWhole && world.violation === undefined ? seeProgress(world, plan, listener) : undefined;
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
  const lie = history.lie();
  if (lie !== undefined) return { kind: 'not linearizable', message: lie };
  const { verdict, anomaly } = checkSerializable(history.records());
  if (verdict === 'not serializable' || verdict === 'serializable')
    return {
      kind: 'not linearizable',
      message: `${anomaly?.name}: ${anomaly?.reasons.join('; ')}`,
    };
  if (stuck !== undefined) return { kind: 'no progress', message: stuck };
  return verdict === 'unknown'
    ? { kind: verdict, message: 'the history is too hard' }
    : { kind: 'ok' };
}

/** Says what is missing when all has been well for long enough, or undefined. */
function seeProgress(
  world: World,
  { setup, lost = [], healTicks, endTicks }: DatabasePlan,
  listener: Listener,
) {
  const { clients, storage } = databaseNodes(setup);
  const node = clients.at(-1) as NodeId;
  const ask = (command: ProgramCall | AdminCall | BackupCall) =>
    world.act({ do: 'command', node, command });
  let missing = 'nothing was asked for';
  let askAtTicks = 0;
  const deadlineTicks = world.nowTicks + endTicks - healTicks;
  const before = listener.sums;
  while (world.violation === undefined && world.nowTicks < deadlineTicks) {
    if (world.nowTicks >= askAtTicks) {
      for (const server of storage) ask({ admin: 'drain', node: server, isWanted: false });
      ask({ run: 'sum', accounts: ACCOUNTS });
      if (listener.unsaved() !== undefined) ask({ backup: 'slow', pageEntries: 10, pauseMs: 0 });
      askAtTicks = world.nowTicks + ASK_TICKS;
    }
    world.run(LOOK_TICKS);
    missing =
      listener.sums === before
        ? 'no transaction commits'
        : (lacking(world, setup, lost) ?? listener.watches.overdue() ?? listener.unsaved() ?? '');
    if (missing === '') return undefined;
  }
  return `${missing} ${(endTicks - healTicks) / TICKS_PER_MS} ms after all was well`;
}

/** Ranges without their copies, servers that have not followed. */
function lacking(world: World, setup: DatabaseSetup, lost: readonly NodeId[]): string | undefined {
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
    const there = range.copies.filter(({ server, serves }) => {
      const node = state.servers.get(server)?.node ?? 0;
      return serves && survives(node) && hasCopy(programOf(world, node), server, range);
    });
    if (there.length < Math.min(COPIES, storage.length))
      return `the range from ${show(range.start)} has too few copies`;
  }
  for (const node of storage) {
    const { error } = world.node(node);
    if (isFerrisError(error, 'FERRIS_CORRUPTION')) continue; // it has refused its disk
    const { applied = 0 } = programOf<StorageView>(world, node) ?? {};
    if (applied < state.version - 20) return `storage server ${node} is at version ${applied}`;
  }
  return undefined;
}

/** The very server that the map means, with a disk that it has kept, and a whole copy on it. */
function hasCopy(view: StorageView | undefined, server: ServerId, { start, end }: Range): boolean {
  return (
    view?.id === server &&
    view.copies.some(
      (copy) =>
        copy.copiedTo === undefined &&
        compareBytes(copy.start, start) <= 0 &&
        (copy.end === undefined || (end !== undefined && compareBytes(end, copy.end) <= 0)),
    )
  );
}

function isBackup(action: TimedAction['action']): boolean {
  return action.do === 'command' && 'backup' in (action.command as object);
}

/** There is money since the accounts were opened, and always as much. */
function wrongSum(sum: number, version: number): string | undefined {
  if (sum === 0 || sum === ACCOUNTS * AMOUNT) return undefined;
  return `there is ${sum} in all accounts at ${version}`;
}

const NO_LABEL = { name: '', note: '' };

/** Hears everything, and knows what is wrong. */
class Listener {
  readonly history = new DatabaseHistory();
  failure: SwarmVerdict | undefined;
  readonly delivered: { message: number; sentAtTicks: number }[] = [];
  /** How often all the money was counted. */
  sums = 0;
  readonly #truth = new DatabaseTruth();
  readonly watches = new DatabaseWatches(this.#truth);
  readonly #options: RunSwarmOptions;
  readonly #excused: RegExp;
  /** Servers with rotten bytes on their disks: they may refuse them. */
  readonly #rotten = new Set<NodeId>();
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
    this.#excused = faults.some(({ kind }) => kind === 'failing disk') ? /^FERRIS_IO$/ : /^$/;
  }

  /** That no backup has ended well since all is well, in a run that has any. */
  unsaved(): string | undefined {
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

  readonly hear = (event: WorldEvent): void => {
    const entry = { index: this.#index++, node: this.#node, timeTicks: this.#timeTicks, event };
    this.#options.onEntry?.(entry);
    const wrong = this.#wrongWith(event) ?? this.history.see(entry) ?? this.watches.see(entry);
    if (wrong !== undefined) this.#fail(wrong, entry.index);
    if (event.type === 'disk.rot') this.#rotten.add(this.#node);
    const isRefusal =
      event.type === 'node.fail' &&
      event.code === 'FERRIS_CORRUPTION' &&
      this.#rotten.has(this.#node);
    if (event.type === 'node.fail' && !isRefusal && !this.#excused.test(event.code))
      this.failure ??= {
        kind: 'threw',
        code: event.code,
        message: `server ${this.#node}: ${event.message}`,
      };
    if (this.#options.messages === true) this.#note(event);
  };

  /** The world stands still from here on. */
  stopIfBroken(world: World): void {
    const { failure } = this;
    if (failure === undefined || world.violation !== undefined) return;
    const message = failure.kind === 'ok' ? '' : failure.message;
    const known = failure.kind === 'violation' ? failure.violation : undefined;
    world.violate(known ?? { invariant: 'no program throws', message, entries: [] });
  }

  #wrongWith(event: WorldEvent): string | undefined {
    if (event.type === 'coordinator.apply') return this.#truth.apply(event);
    if (event.type === 'storage.read') return this.#truth.check(event);
    if (event.type === 'backup.end' && event.outcome === 'ok') {
      this.#isSaved ||= this.#timeTicks >= this.#healTicks;
      return wrongSum(event.sum, event.version);
    }
    const isSum = event.type === 'transaction.end' && event.call === 'sum';
    if (!isSum || event.outcome !== 'committed') return undefined;
    this.sums++;
    return wrongSum(Number(event.value), event.version);
  }

  #fail(message: string, index: number): void {
    const violation = { invariant: 'answers are right', message, entries: [index] } as const;
    this.failure ??= { kind: 'violation', message, violation };
  }

  #note(event: WorldEvent): void {
    if (event.type === 'net.send') this.#sentAtTicks.set(event.message, this.#timeTicks);
    if (event.type !== 'net.deliver') return;
    const sentAtTicks = this.#sentAtTicks.get(event.message);
    if (sentAtTicks !== undefined) this.delivered.push({ message: event.message, sentAtTicks });
  }
}
