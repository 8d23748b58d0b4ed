// The life cycle of a server.
//
//     listen, lock the directory ──> wait for admission ──> run the nodes ──> transfer leadership, stop
//
// The nodes are the programs that also run in the simulator. This file gives them their files and
// their network.

import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { coordinator } from '../../distributed/coordinator/coordinator.ts';
import { Gate } from '../../distributed/identity/gate.ts';
import { ownEntry } from '../../distributed/identity/roster.ts';
import { RosterKeeper } from '../../distributed/identity/roster-keeper.ts';
import { storageServer } from '../../distributed/storage/storage-server.ts';
import { PRODUCTION_STORAGE } from '../../distributed/storage/tuning.ts';
import type { Volume } from '../../env/files.ts';
import { type NodeId, type Program, TICKS_PER_MS } from '../../env/program.ts';
import { REPLACE_SERVER_ADVICE } from '../../raft/follower.ts';
import type { WorldEvent } from '../../trace/events.ts';
import { type Driven, drive } from '../driver.ts';
import { type Address, formatAddress } from './address.ts';
import { Admission } from './admission.ts';
import { foundersOf, isJoiner, otherCluster } from './bootstrap.ts';
import { connectionLimits } from './connection-limit.ts';
import { Endpoint } from './endpoint.ts';
import { GracefulStop } from './graceful-stop.ts';
import { ServerMonitor } from './monitor.ts';
import { NodeIds } from './node-ids.ts';
import { refusalError, replacementRemedy } from './refusal.ts';
import type { Role, ServerDirectory } from './server-directory.ts';
import { withoutRepeats } from './server-log.ts';

export interface ServerProcessOptions {
  readonly key: Buffer | undefined;
  readonly seeds: readonly string[];
  readonly http?: string | undefined;
  readonly cacheBytes?: number | undefined;
  readonly electionTimeoutMs?: number | undefined;
  readonly log?: ((message: string) => void) | undefined;
}

const ELECTION_TIMEOUT_MS = 1_000;
const REPLICAS = 3;

export class ServerProcess {
  readonly ended: Promise<unknown>;
  httpAddress: string | undefined;
  readonly #directory: ServerDirectory;
  readonly #options: ServerProcessOptions;
  /** For problems that recur with every retry. */
  readonly #warn: (message: string) => void;
  readonly #gate: Gate;
  readonly #endpoint: Endpoint;
  readonly #monitor: ServerMonitor;
  readonly #gracefulStop = new GracefulStop();
  readonly #drivers = new Map<Role, Driven>();
  #admission: Admission | undefined;
  #hasStarted = false;
  #claims: Gate['claims'] | undefined;
  #stopped: Promise<void> | undefined;
  readonly #end = Promise.withResolvers<unknown>();

  constructor(directory: ServerDirectory, options: ServerProcessOptions) {
    const { cluster, coordinators, book, coordinator, storage, identity } = directory.state;
    const { key, log = () => {} } = options;
    this.ended = this.#end.promise;
    this.#directory = directory;
    this.#options = options;
    this.#warn = withoutRepeats(log);
    this.#gate = new Gate({
      identity,
      founders: foundersOf(cluster),
      storage,
      save: (identity) => this.#persist({ identity }),
    });
    const ids = new NodeIds(foundersOf(cluster).length);
    this.#endpoint = new Endpoint({
      cluster,
      nodes: coordinator === undefined ? [storage] : [coordinator, storage],
      coordinators,
      book,
      key,
      gate: this.#gate,
      ids: { next: (kind, isUsed) => (this.#offersIds ? ids.next(kind, isUsed) : undefined) },
      limits: connectionLimits(),
      // What a waiting server learns is saved with its own address, when it starts to run.
      onMetadata: () => this.#gate.state === 'running' && this.#persist(this.#endpoint.metadata),
      onHello: () => this.#handleHello(),
      log: this.#warn,
    });
    this.#monitor = new ServerMonitor(log, (node) => this.#endpoint.addressOf(node));
  }

  get state(): ServerDirectory['state'] {
    return this.#directory.state;
  }

  /** True if this server was joining, and another directory got one of its node IDs first. */
  get hasLostNodeId(): boolean {
    const { refusal, identity } = this.#gate;
    return isJoiner(this.state.cluster, identity) && /wiped|duplicate/.test(refusal?.kind ?? '');
  }

  /** Resolves after the first round of admission, which may leave the server waiting. */
  async start(listen: Address): Promise<void> {
    const directory = this.#directory;
    const { key, seeds, http } = this.#options;
    try {
      // The directory is written last, so that a mistyped address is not recorded in it.
      this.httpAddress = await this.#monitor.start(http);
      const bound = await this.#endpoint.listen(listen);
      if (directory.state.listen === undefined)
        directory.state = { ...directory.state, address: formatAddress(bound) };
      await directory.open();
      const { cluster, address } = directory.state;
      const peers = { endpoint: this.#endpoint, cluster, address, seeds, key };
      this.#admission = new Admission({ ...peers, gate: this.#gate, log: this.#warn });
      await this.#admission.round();
      // A sole founder only has to listen for a moment (rule 8 of the gate).
      if (
        directory.state.coordinator === 1 &&
        this.#endpoint.isOnlyServer &&
        !cluster.includes(',')
      )
        await this.#admission.finish();
      if (this.#admission.isMisdirected) throw otherCluster(cluster);
      if (this.#gate.state === 'refused' && !this.hasLostNodeId) throw this.#refusalError();
    } catch (error) {
      await this.stop(error);
      throw error;
    }
    this.#hasStarted = true;
    const admitted = this.#gate.state === 'waiting' ? this.#admission.finish() : undefined;
    if (admitted === undefined) this.#runNodes();
    else admitted.then(() => this.#runNodes()).catch((error: unknown) => this.stop(error));
  }

  /** @param error the reason to report through `ended`; the first reason wins */
  stop(error?: unknown): Promise<void> {
    this.#stopped ??= this.#shutDown(error);
    return this.#stopped;
  }

  async #shutDown(error: unknown): Promise<void> {
    this.#admission?.cancel();
    this.#monitor.stop();
    if (error === undefined)
      await this.#gracefulStop.transferLeadership(this.#drivers.get('coordinator'));
    const drivers = [...this.#drivers.values()];
    await Promise.all(drivers.map((driver) => driver.stop()));
    await this.#endpoint.close();
    await this.#directory.close();
    const errors = await Promise.all(drivers.map((driver) => driver.ended));
    this.#end.resolve(error ?? errors.find((one) => one !== undefined));
  }

  /** A coordinator that has moved publishes its address only once it runs, too late for a client. */
  get #offersIds(): boolean {
    const { coordinator, address } = this.state;
    if (coordinator === undefined) return false;
    return (this.#endpoint.addressOf(coordinator) ?? address) === address;
  }

  #persist(change: Parameters<ServerDirectory['update']>[0]): boolean {
    const error = this.#directory.update(change);
    if (error !== undefined) this.#warn(error.message);
    return error === undefined;
  }

  /** A command makes the coordinator step, so that a leader records a new claim at once. */
  #handleHello(): void {
    const { claims } = this.#gate;
    if (claims !== this.#claims) this.#drivers.get('coordinator')?.command('claims');
    this.#claims = claims;
    this.#stopIfRefused();
  }

  #stopIfRefused(): void {
    if (this.#hasStarted && this.#gate.state === 'refused') void this.stop(this.#refusalError());
  }

  #refusalError(): Error {
    const { path, state, member } = this.#directory;
    const { refusal, identity } = this.#gate;
    // The witness is known to be running, whereas any other member may be lost too.
    const witness = member && this.#endpoint.addressOf(refusal?.witness?.node ?? 0);
    return refusalError(refusal!, {
      directory: path,
      node: state.coordinator ?? state.storage,
      isCoordinator: state.coordinator !== undefined,
      member: witness || member,
      hasRun: ownEntry(identity) !== undefined,
      wasRunning: this.#drivers.size > 0,
    });
  }

  #runNodes(): void {
    this.#stopIfRefused();
    if (this.#stopped !== undefined) return;
    const { address, coordinator: id, storage, identity } = this.#directory.state;
    const { log, cacheBytes = PRODUCTION_STORAGE.store.blockCacheBytes } = this.#options;
    const { coordinators } = this.#endpoint;
    log?.(`admitted to the cluster with disk ID ${identity.disk}`);
    this.#endpoint.start(address);
    void this.#admission?.findMovedPeers();
    if (id !== undefined) {
      const program = this.#monitor.watchCoordinator(this.#coordinatorProgram());
      this.#run('coordinator', id, this.#keepRoster(this.#gracefulStop.watch(program)));
      const command = `"ferrisdb --cluster ${address} status"`;
      if (!coordinators.includes(id))
        log?.(`coordinator ${id} is not a voter; ${command} shows how to add it`);
    }
    const store = { ...PRODUCTION_STORAGE.store, blockCacheBytes: cacheBytes, warn: this.#warn };
    const { isOnlyServer } = this.#endpoint;
    const program = storageServer({ store, coordinators, isOnlyServer });
    this.#run('storage', storage, this.#monitor.watchStorage(program));
  }

  #keepRoster(program: ReturnType<typeof coordinator>): Program {
    return (environment) => {
      const keeper = new RosterKeeper(this.#gate, program(environment));
      return {
        step: (nowTicks, input) => {
          const effects = keeper.step(nowTicks, input);
          this.#endpoint.reconcile();
          this.#stopIfRefused();
          return effects;
        },
      };
    };
  }

  #run(role: Role, id: NodeId, program: Program): void {
    const driver = drive(program, {
      id,
      volume: this.#directory.volumes.get(role) as Volume,
      network: this.#endpoint.network(id),
      trace: (event) => this.#observe(id, event),
    });
    this.#drivers.set(role, driver);
    void driver.ended.then((error) => this.stop(this.#withRemedy(error)));
  }

  /** A coordinator knows neither its directory nor its peers' addresses, so its advice is general. */
  #withRemedy(error: unknown): unknown {
    if (!isFerrisError(error) || !error.message.includes(REPLACE_SERVER_ADVICE)) return error;
    const { path: directory, member } = this.#directory;
    const [problem = ''] = error.message
      .replace(`${error.code}: `, '')
      .split(/; (?:restore|remove)/);
    const remedy = replacementRemedy({ directory, member, isCoordinator: true });
    return new FerrisError(error.code, `${directory}: ${problem}; ${remedy}`, error.place, error);
  }

  #observe(node: NodeId, event: WorldEvent): void {
    this.#monitor.record(node, event);
    if (event.type !== 'raft.configuration') return;
    const { voters, outgoing } = event.configuration;
    const nodes = [...new Set([...voters, ...outgoing])];
    this.#endpoint.learn({ coordinators: { version: event.index, nodes } });
  }

  /** Starts from the founding configuration. Later configurations come from the log. */
  #coordinatorProgram(): ReturnType<typeof coordinator> {
    const voters = foundersOf(this.#directory.state.cluster);
    const timeoutTicks = (this.#options.electionTimeoutMs ?? ELECTION_TIMEOUT_MS) * TICKS_PER_MS;
    return coordinator({
      founders: Math.min(REPLICAS, voters.length),
      raft: {
        configuration: { voters, outgoing: [], learners: [], learnersNext: [], autoLeave: false },
        electionTicksMin: timeoutTicks,
        electionTicksMax: 2 * timeoutTicks,
        heartbeatTicks: timeoutTicks / 10,
      },
    });
  }
}
