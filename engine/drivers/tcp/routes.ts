// The routing table of an endpoint: the connection that leads to each node.
//
// Client IDs are not guaranteed to be unique (node-ids.ts). If a second client connects with an ID
// that is in use, it gets an alias that is valid in this process only, and its messages are
// readdressed in both directions. Nothing durable refers to a client's node ID, so this is safe.

import type { Hello } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { readdress } from '../../wire/envelope.ts';
import type { Connection } from './connection.ts';
import { CONNECTION_NODE } from './multiplexer.ts';
import { CLIENT_ID_MIN, isClient } from './node-ids.ts';

/** A process whose greeting has been accepted. */
export interface Peer {
  readonly nodes: readonly NodeId[];
  readonly sinceMs: number;
  hello: Hello;
}

export class Routes {
  readonly #routes = new Map<NodeId, Connection>();
  readonly #peers = new Map<Connection, Peer & { readonly alias: NodeId | undefined }>();
  readonly #clients = new Set<Connection>();

  get peers(): ReadonlyMap<Connection, Peer> {
    return this.#peers;
  }

  get clients(): number {
    return this.#clients.size;
  }

  /** Unlike `has`, ignores a connection whose greeting has not arrived yet. */
  isConnected(node: NodeId): boolean {
    const connection = this.#routes.get(node);
    return connection !== undefined && this.#peers.get(connection)?.nodes.includes(node) === true;
  }

  has(node: NodeId): boolean {
    return this.#routes.has(node);
  }

  /** Routes the nodes over an outgoing connection whose greeting has not arrived yet. */
  expect(connection: Connection, nodes: readonly NodeId[]): void {
    for (const node of nodes) if (!this.#routes.has(node)) this.#routes.set(node, connection);
  }

  /** Returns false if the peer is a client and no ID is left for it. */
  add(connection: Connection, peer: Peer): boolean {
    const [node = 0] = peer.nodes;
    const route = isClient(peer.nodes) ? this.#routes.get(node) : undefined;
    const owner = route && this.#peers.get(route);
    const isTaken = owner !== undefined && owner.sinceMs !== peer.sinceMs;
    const alias = isTaken ? this.#freeClientId() : undefined;
    if (isTaken && alias === undefined) return false;
    this.remove(connection);
    this.#peers.set(connection, { ...peer, alias });
    if (isClient(peer.nodes)) this.#clients.add(connection);
    for (const id of alias === undefined ? peer.nodes : [alias]) this.#routes.set(id, connection);
    return true;
  }

  /** Returns the nodes that have lost their route. */
  remove(connection: Connection): NodeId[] {
    const peer = this.#peers.get(connection);
    this.#peers.delete(connection);
    this.#clients.delete(connection);
    const candidates =
      peer?.alias === undefined ? (peer?.nodes ?? this.#routes.keys()) : [peer.alias];
    const nodes = [...candidates].filter((node) => this.#routes.get(node) === connection);
    for (const node of nodes) this.#routes.delete(node);
    return nodes;
  }

  /** Drops the message if there is no route. */
  send(from: NodeId, to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void {
    const connection = this.#routes.get(to);
    const peer = connection && this.#peers.get(connection);
    const realId = peer?.alias === undefined ? to : (peer.nodes[0] as NodeId);
    connection?.send(
      from,
      realId,
      realId === to ? bytes : readdress(bytes, from, realId),
      isUrgent,
    );
  }

  /**
   * Returns a received message with its sender's local ID, or undefined if the connection may not
   * send it. The response will use the same connection.
   */
  receive(
    connection: Connection,
    from: NodeId,
    to: NodeId,
    bytes: Uint8Array,
  ): [from: NodeId, bytes: Uint8Array] | undefined {
    const peer = this.#peers.get(connection);
    if (!peer?.nodes.includes(from)) return undefined;
    if (peer.alias !== undefined) return [peer.alias, readdress(bytes, peer.alias, to)];
    this.#routes.set(from, connection);
    return [from, bytes];
  }

  /** Returns the local ID of a peer's node, or undefined if the peer has no such node. */
  localId(connection: Connection, node: NodeId): NodeId | undefined {
    const peer = this.#peers.get(connection);
    return peer?.nodes.includes(node) ? (peer.alias ?? node) : undefined;
  }

  #freeClientId(): NodeId | undefined {
    for (let id = CONNECTION_NODE - 1; id >= CLIENT_ID_MIN; id--) if (!this.has(id)) return id;
    return undefined;
  }
}
