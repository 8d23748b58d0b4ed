// Connects the nodes of one process, which share an address, to the nodes of other processes.
//
//     node 1  ─┐                      ┌─ connection ──> 127.0.0.1:4502   nodes 2 and 12
//     node 11 ─┴─> endpoint :4501 ────┼─ connection ──> 127.0.0.1:4503   nodes 3 and 13
//                                     └─ connection <── a client         node 32771
//
// 1. A message goes over the connection that its receiver last used. Without one, the endpoint dials
//    the address in the address book. Clients have no address, so messages to a disconnected client
//    are dropped.
// 2. Messages are accepted from a connection only after the gate (identity/gate.ts) has accepted its
//    greeting, and only while the roster agrees with the peer's identity.
// 3. A server announces its address and exchanges messages only after `start`, so a directory that
//    has not been admitted cannot displace the member that it claims to be.
// 4. Addresses spread by gossip among servers, and are dropped when the roster drops their server.

import type { AddressInfo, Server, Socket } from 'node:net';
import { copyOf } from '../../base/bytes.ts';
import { clientGate, type Gate } from '../../distributed/identity/gate.ts';
import {
  areDifferentClusters,
  findMismatch,
  type Hello,
  nodesInUse,
} from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import type { Hear, Network } from '../network.ts';
import { type Address, addressOf } from './address.ts';
import { AddressBook } from './address-book.ts';
import { Connection } from './connection.ts';
import type { ConnectionLimits } from './connection-limit.ts';
import type {
  AddressMap,
  ClusterMetadata,
  ControlMessage,
  Coordinators,
  DiscoveryRequest,
  Greeting,
  MetadataUpdate,
} from './greeting.ts';
import { PROTOCOL } from './greeting.ts';
import { isClient, type NodeIds } from './node-ids.ts';
import { describeRejection } from './refusal.ts';
import { Routes } from './routes.ts';
import { dial, listenAt, serverOf } from './sockets.ts';

export interface EndpointOptions {
  /** The cluster's name: the addresses of its founders, in the order of their node IDs. */
  readonly cluster: string;
  /** The nodes of this process. */
  readonly nodes: readonly NodeId[];
  readonly coordinators?: Coordinators | undefined;
  readonly book?: AddressMap | undefined;
  readonly key?: Buffer | undefined;
  /** A server's gate. An endpoint without one is started at once. */
  readonly gate?: Gate | undefined;
  readonly limits?: ConnectionLimits | undefined;
  /** Set if this process suggests node IDs. */
  readonly ids?: Pick<NodeIds, 'next'> | undefined;
  /** Called when the addresses or the coordinators have changed. */
  readonly onMetadata?: (() => void) | undefined;
  /** Called after the gate has processed a peer's identity, which may have changed its state. */
  readonly onHello?: (() => void) | undefined;
  readonly log?: ((message: string) => void) | undefined;
}

interface Receiver {
  readonly onMessage: Hear;
  readonly onUnreachable: ((node: NodeId) => void) | undefined;
  readonly onProgress: ((node: NodeId) => void) | undefined;
}

const REDIAL_MS = 200;
/** Starts the refusal of a peer with other founders. Clients match it, so it must not change. */
const CLUSTERS_DIFFER = 'the clusters differ';

export class Endpoint {
  /** The current coordinators. The array is updated in place, because programs hold on to it. */
  readonly coordinators: NodeId[] = [];
  /** The latest reason for which a server refused this process; cleared by a successful greeting. */
  rejection: string | undefined;
  #coordinatorsVersion = -1;
  readonly #options: EndpointOptions;
  readonly #gate: Gate;
  readonly #book = new AddressBook();
  readonly #routes = new Routes();
  readonly #receivers = new Map<NodeId, Receiver>();
  readonly #connections = new Set<Connection>();
  /** The outgoing connection to each address; undefined during the pause before a redial. */
  readonly #dialed = new Map<string, Connection | undefined>();
  /** The addresses at which the latest connection found a running server of another cluster. */
  readonly #foreign = new Map<string, Connection>();
  /** Nodes whose failure has yet to be reported. */
  readonly #unreachable = new Set<NodeId>();
  /** The fraction tells apart clients that start in the same millisecond. */
  #sinceMs = Date.now() + Math.random();
  /** The gate's identity as of the last `reconcile`. */
  #identity: Gate['identity'];
  #server: Server | undefined;
  #state: 'waiting' | 'started' | 'closed';

  constructor(options: EndpointOptions) {
    this.#options = options;
    this.#gate = options.gate ?? clientGate();
    this.#identity = this.#gate.identity;
    this.#state = options.gate === undefined ? 'started' : 'waiting';
    const founders = options.cluster.split(',').map((address) => ({ address, sinceMs: 0 }));
    this.#book.learn(Object.fromEntries(founders.map((entry, i) => [i + 1, entry])));
    this.#book.learn(options.book ?? {});
    this.#setCoordinators({ version: 0, nodes: founders.map((_, i) => i + 1) });
    if (options.coordinators !== undefined) this.#setCoordinators(options.coordinators);
    this.#forgetDeparted();
  }

  get metadata(): ClusterMetadata {
    const coordinators = { version: this.#coordinatorsVersion, nodes: this.coordinators };
    return { coordinators, book: this.#book.all };
  }

  get roster(): Gate['identity']['roster'] {
    return this.#gate.identity.roster;
  }

  /** True if the cluster has no other member. */
  get isOnlyServer(): boolean {
    return Object.keys(this.#book.all).every((id) => this.#options.nodes.includes(Number(id)));
  }

  /**
   * True if another cluster runs at the addresses of most voters, or at the only addresses that
   * respond. One stray server therefore does not count while a member is still connected.
   */
  get isClusterReplaced(): boolean {
    const voters = this.coordinators;
    const taken = voters.filter((node) => this.#foreign.has(this.addressOf(node) ?? '')).length;
    return taken > (this.#routes.peers.size === 0 ? 0 : voters.length / 2);
  }

  addressOf(node: NodeId): string | undefined {
    return this.#book.addressOf(node);
  }

  /** Accepts connections. Returns the address with the port that was bound. @throws FERRIS_IO */
  async listen({ host, port }: Address): Promise<Address> {
    const reject = (peer: string): void => this.#log(`rejected ${peer}: wrong or missing secret`);
    const server = serverOf(this.#options.key, (socket) => this.#attach(socket), reject);
    this.#server = server;
    server.maxConnections = this.#options.limits?.total ?? Number.POSITIVE_INFINITY;
    await listenAt(server, { host, port });
    server.on('error', (error) => this.#log(`could not accept a connection: ${error.message}`));
    return { host, port: (server.address() as AddressInfo).port };
  }

  /** Publishes the address of an admitted server, and starts to exchange messages. */
  start(address: string): void {
    const { book } = this.metadata;
    const { nodes } = this.#options;
    this.#sinceMs = Math.max(Date.now(), ...nodes.map((id) => (book[id]?.sinceMs ?? 0) + 1));
    const entry = { address, sinceMs: this.#sinceMs };
    this.#state = 'started';
    this.learn({ book: Object.fromEntries(nodes.map((id) => [id, entry])) });
  }

  /** The network of one node of this process. */
  network(id: NodeId): Network {
    return {
      deliversAtMostOnce: true,
      send: (to, bytes, isUrgent) => this.#send(id, to, bytes, isUrgent),
      listen: (onMessage, onUnreachable, onProgress) =>
        this.#receivers.set(id, { onMessage, onUnreachable, onProgress }),
      close: () => this.#receivers.delete(id),
    };
  }

  /** Merges cluster metadata, and forwards what was new to every peer except its source. */
  learn(update: Partial<ClusterMetadata>, source?: Connection): void {
    const book = update.book && this.#book.learn(update.book);
    const coordinators = update.coordinators && this.#setCoordinators(update.coordinators);
    if (book === undefined && coordinators === undefined) return;
    this.#options.onMetadata?.();
    this.#broadcast({ book, coordinators } as MetadataUpdate, source);
  }

  /** Passes a peer's identity to the gate (see `Gate.receive`), and acts on the result. */
  verify(hello: Hello, isResponse: boolean): ReturnType<Gate['receive']> {
    const mismatch = this.#gate.receive(hello, isResponse);
    this.reconcile();
    this.#options.onHello?.();
    return mismatch;
  }

  /** If the gate's identity has changed, checks the peers against it again and tells them. */
  reconcile(): void {
    const before = this.#identity;
    const { identity } = this.#gate;
    if (identity === before) return;
    this.#identity = identity;
    for (const [connection, peer] of this.#routes.peers) {
      const found = findMismatch(peer.hello, identity);
      if (found !== undefined) this.#reject(connection, describeRejection(found, peer.hello));
    }
    if (identity.roster !== before.roster && this.#forgetDeparted()) this.#options.onMetadata?.();
    if (identity.node !== undefined) this.#broadcast(this.#rosterUpdate);
  }

  async close(): Promise<void> {
    this.#state = 'closed';
    for (const connection of this.#connections) connection.close();
    const server = this.#server;
    if (server !== undefined) await new Promise((resolve) => server.close(resolve));
  }

  /** Returns the coordinators if they were newer. */
  #setCoordinators(coordinators: Coordinators): Coordinators | undefined {
    if (coordinators.version <= this.#coordinatorsVersion) return undefined;
    this.#coordinatorsVersion = coordinators.version;
    this.coordinators.splice(0, this.coordinators.length, ...coordinators.nodes);
    return coordinators;
  }

  /** Returns true if an address was dropped. A founder may be unlisted because it has yet to start. */
  #forgetDeparted(): boolean {
    const { cluster, nodes } = this.#options;
    const members = this.#gate.identity.roster?.members;
    if (members === undefined) return false;
    const founders = cluster.split(',').length;
    const listed = [...nodesInUse(members), ...nodes];
    // Until its claim is recorded, a server is listed without its storage node, whose entry is the same.
    const { all } = this.#book;
    const processes = new Set(listed.map((id) => JSON.stringify(all[id])));
    return this.#book.retain(
      (id) =>
        processes.has(JSON.stringify(all[id])) ||
        this.#routes.isConnected(id) ||
        (id <= founders && members[id] === undefined),
    );
  }

  #log(message: string): void {
    if (this.#state !== 'closed') this.#options.log?.(message);
  }

  // Messages.

  #send(from: NodeId, to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void {
    if (this.#state !== 'started') return;
    if (this.#options.nodes.includes(to)) {
      this.#receivers.get(to)?.onMessage(from, copyOf(bytes));
      return;
    }
    if (!this.#routes.has(to)) this.#dial(to);
    this.#routes.send(from, to, bytes, isUrgent);
  }

  /** Messages follow the greeting without waiting for the response, and are lost if it is refused. */
  #dial(node: NodeId): void {
    const address = this.#book.addressOf(node);
    if (address === undefined) return;
    if (!this.#dialed.has(address)) {
      const connection = this.#attach(dial(addressOf(address), this.#options.key), address);
      connection.sendControl(this.#greeting);
      this.#dialed.set(address, connection);
      this.#routes.expect(connection, this.#book.nodesAt(address));
      return;
    }
    const connection = this.#dialed.get(address);
    // Another server may have taken over the node's address.
    const isPresent =
      connection && (this.#routes.peers.get(connection)?.nodes.includes(node) ?? true);
    if (isPresent) this.#routes.expect(connection, [node]);
    else this.#reportUnreachable([node]);
  }

  /** A timer delays the report, so that a program that retries at once cannot spin. */
  #reportUnreachable(nodes: readonly NodeId[]): void {
    const isScheduled = this.#unreachable.size > 0;
    for (const node of nodes) this.#unreachable.add(node);
    if (isScheduled || nodes.length === 0) return;
    setTimeout(() => {
      const failed = [...this.#unreachable];
      this.#unreachable.clear();
      for (const { onUnreachable } of this.#receivers.values())
        for (const node of failed) onUnreachable?.(node);
    }).unref();
  }

  // Connections.

  /** @param address the dialed address of an outgoing connection */
  #attach(socket: Socket, address?: string): Connection {
    const connection: Connection = new Connection(
      socket,
      {
        onControl: (control) => this.#receiveControl(connection, control),
        onMessage: (from, to, bytes) => {
          const message = this.#routes.receive(connection, from, to, bytes);
          if (message !== undefined)
            this.#receivers.get(to)?.onMessage(message[0], copyOf(message[1]));
        },
        onProgress: (remote, local) => {
          const node = this.#routes.localId(connection, remote);
          if (node !== undefined) this.#receivers.get(local)?.onProgress?.(node);
        },
        onClose: (reason) => this.#detach(connection, reason),
      },
      address,
    );
    this.#connections.add(connection);
    return connection;
  }

  #detach(connection: Connection, reason: NodeJS.ErrnoException | undefined): void {
    const { peer, isOutgoing } = connection;
    const wasEstablished = this.#routes.peers.has(connection);
    this.#connections.delete(connection);
    this.#reportUnreachable(this.#routes.remove(connection));
    // A system error such as ECONNREFUSED only means that the peer is down.
    if (reason !== undefined && reason.code === undefined)
      this.#log(`closed the connection ${isOutgoing ? 'to' : 'from'} ${peer}: ${reason.message}`);
    else if (wasEstablished && isOutgoing) this.#log(`lost the connection to ${peer}`);
    if (!isOutgoing) return;
    if (this.#foreign.get(peer) !== connection) this.#foreign.delete(peer);
    this.#dialed.set(peer, undefined);
    setTimeout(() => this.#dialed.delete(peer), REDIAL_MS).unref();
  }

  // Control messages.

  get #greeting(): Greeting {
    const { cluster, nodes } = this.#options;
    const { hello } = this.#gate;
    return { ferrisdb: PROTOCOL, cluster, nodes, sinceMs: this.#sinceMs, hello, ...this.metadata };
  }

  #receiveControl(connection: Connection, control: ControlMessage): void {
    if (this.#state === 'closed') return;
    if (connection.isOutgoing && this.#isForeign(control))
      this.#foreign.set(connection.peer, connection);
    if ('refused' in control) {
      this.rejection = `${connection.peer} closed the connection: ${control.refused}`;
      this.#log(this.rejection);
    } else if ('asks' in control) this.#handleDiscovery(connection, control);
    else if ('nodes' in control) this.#receiveGreeting(connection, control);
    else this.#receiveUpdate(connection, control);
  }

  #isForeign(control: ControlMessage): boolean {
    if ('refused' in control) return String(control.refused).startsWith(CLUSTERS_DIFFER);
    const { hello } = control;
    return hello?.isRunning === true && areDifferentClusters(hello, this.#gate.identity);
  }

  #handleDiscovery(connection: Connection, request: DiscoveryRequest): void {
    const { cluster, ids } = this.#options;
    const { asks, hello } = request;
    if (asks === 'client' && hello === undefined && this.#refuseIfFull(connection)) return;
    const mismatch = hello && request.cluster === cluster ? this.verify(hello, false) : undefined;
    if (hello && mismatch) this.#log(`rejected a server: ${describeRejection(mismatch, hello)}`);
    const { members } = this.#gate.identity;
    const isUsed = (node: NodeId): boolean =>
      node in members || nodesInUse(members).has(node) || this.addressOf(node) !== undefined;
    const id = hello || this.#gate.isDisputed ? undefined : ids?.next(asks, isUsed);
    connection.sendControl({
      ferrisdb: PROTOCOL,
      cluster,
      ...this.metadata,
      hello: this.#gate.hello,
      id,
    });
  }

  /** Refuses a client if the server has as many as it can afford. */
  #refuseIfFull(connection: Connection): boolean {
    const limit = this.#options.limits?.clients ?? Number.POSITIVE_INFINITY;
    if (this.#routes.clients < limit) return false;
    connection.refuse(
      `the server has reached its limit of ${limit} clients; share one connection per process and close unused ones, or raise the server's "ulimit -n"`,
    );
    return true;
  }

  #receiveGreeting(connection: Connection, greeting: Greeting): void {
    const { cluster } = this.#options;
    const { nodes, sinceMs, hello } = greeting;
    if (greeting.cluster !== cluster) {
      connection.refuse(`${CLUSTERS_DIFFER}: ${greeting.cluster} and ${cluster}`);
      return;
    }
    if (isClient(nodes) && this.#refuseIfFull(connection)) return;
    const mismatch = this.verify(hello, false);
    if (mismatch !== undefined) this.#reject(connection, describeRejection(mismatch, hello));
    else if (this.#state !== 'started' || this.#gate.state !== 'running') connection.close();
    else if (!this.#routes.add(connection, { nodes, sinceMs, hello }))
      connection.refuse('too many clients');
    else {
      if (!connection.isOutgoing) connection.sendControl(this.#greeting);
      this.rejection = undefined;
      this.#foreign.clear();
      if (!isClient(nodes)) this.learn(greeting, connection);
    }
  }

  #receiveUpdate(connection: Connection, update: MetadataUpdate): void {
    const peer = this.#routes.peers.get(connection);
    const { hello } = update;
    if (peer !== undefined && hello !== undefined) peer.hello = hello;
    // A hello without a greeting precedes a refusal, and may prove that this server was replaced.
    if (hello !== undefined && (peer !== undefined || connection.isOutgoing))
      this.verify(hello, false);
    if (peer && !isClient(peer.nodes) && this.#routes.peers.has(connection))
      this.learn(update, connection);
  }

  #reject(connection: Connection, reason: string): void {
    this.rejection = reason;
    connection.sendControl(this.#rosterUpdate);
    connection.refuse(reason);
    this.#reportUnreachable(this.#routes.remove(connection));
  }

  /** An update is valid only if it has a book or coordinators. */
  get #rosterUpdate(): MetadataUpdate {
    return { book: {}, hello: this.#gate.hello };
  }

  #broadcast(update: MetadataUpdate, except?: Connection): void {
    for (const connection of this.#routes.peers.keys())
      if (connection !== except) connection.sendControl(update);
  }
}
