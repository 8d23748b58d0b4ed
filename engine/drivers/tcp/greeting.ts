// Control messages between processes, as JSON. They share a connection with the nodes' messages.
//
// A new client or server asks for a node ID, and a starting server has its directory verified:
//
//     > { "ferrisdb": 1, "asks": "client", "cluster": ..., "hello": ... }
//     < { "ferrisdb": 1, "cluster": ..., "coordinators": ..., "book": ..., "hello": ..., "id": 32771 }
//
// A connection for messages starts with a greeting from each side, and carries updates later:
//
//     > { "ferrisdb": 1, "cluster": ..., "nodes": [32771], "sinceMs": ..., "coordinators": ...,
//         "book": ..., "hello": ... }
//     < the same from the other side
//     < { "book": { "21": { "address": "127.0.0.1:4504", "sinceMs": ... } } }
//
// Every process forwards the addresses and coordinators that are new to it.

import { text, utf8 } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { type Hello, isIdentity } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { parseAddress } from './address.ts';

export const PROTOCOL = 1;

/** Both sides of the connection show this message. */
const FIRST_RELEASE =
  'FerrisDB 0.1.0 cannot be mixed with 0.8.0 or later; upgrade every server and client of 0.1.0';

export interface AddressEntry {
  readonly address: string;
  /** The start time of the process. It increases with each start, even if the clock steps back. */
  readonly sinceMs: number;
}

/** The address book: the address of each server node. */
export type AddressMap = Readonly<Record<NodeId, AddressEntry>>;

/** The kinds of node ID. Each kind has its own range (node-ids.ts). */
export type NodeKind = 'coordinator' | 'server' | 'client';

const NODE_KINDS: readonly NodeKind[] = ['coordinator', 'server', 'client'];

export interface DiscoveryRequest {
  readonly ferrisdb: number;
  readonly asks: NodeKind;
  /** Set, with `hello`, by a server that wants its directory verified. */
  readonly cluster?: string;
  readonly hello?: Hello | undefined;
}

/** The Raft voters as of a log index. */
export interface Coordinators {
  readonly version: number;
  readonly nodes: readonly NodeId[];
}

/** The cluster metadata that processes gossip. */
export interface ClusterMetadata {
  readonly coordinators: Coordinators;
  readonly book: AddressMap;
}

/** The response to a `DiscoveryRequest`. */
export interface DiscoveryResponse extends ClusterMetadata {
  readonly ferrisdb: number;
  readonly cluster: string;
  readonly hello: Hello;
  /** Only a server with a coordinator suggests IDs. */
  readonly id?: NodeId | undefined;
}

export interface Greeting extends ClusterMetadata {
  readonly ferrisdb: number;
  /** The cluster's name: the addresses of its founders, in the order of their node IDs. */
  readonly cluster: string;
  /** The nodes of the sender. */
  readonly nodes: readonly NodeId[];
  /** Identifies the sender's process. */
  readonly sinceMs: number;
  readonly hello: Hello;
}

export interface MetadataUpdate extends Partial<ClusterMetadata> {
  readonly hello?: Hello | undefined;
}

/** The reason for which the sender closes the connection. */
export interface CloseMessage {
  readonly refused: string;
}

export type ControlMessage =
  DiscoveryRequest | DiscoveryResponse | Greeting | MetadataUpdate | CloseMessage;

type Unchecked = Partial<DiscoveryRequest & Omit<Greeting, 'hello'> & CloseMessage>;

/** The limit for a first message, which is enough for about 2,000 servers. */
export const CONTROL_BYTES_MAX = 1 << 20;

export function encodeControl(control: ControlMessage): Uint8Array {
  return utf8(JSON.stringify(control));
}

/**
 * Parses and validates a control message.
 * @throws FERRIS_UNSUPPORTED for another protocol or version
 */
export function decodeControl(bytes: Uint8Array): ControlMessage {
  try {
    const control = JSON.parse(text(bytes)) as Unchecked;
    if (control.ferrisdb !== undefined && control.ferrisdb !== PROTOCOL)
      throw otherVersion(control.ferrisdb);
    // Version 0.1.0 has the same protocol number, but sends either no hello or one without the flag.
    if (control.cluster !== undefined && !control.hello?.commitsRoster)
      throw new FerrisError('FERRIS_UNSUPPORTED', FIRST_RELEASE);
    if (isControlMessage(control)) return control;
  } catch (error) {
    if (isFerrisError(error)) throw error;
  }
  throw new FerrisError('FERRIS_UNSUPPORTED', 'the peer does not use the FerrisDB protocol');
}

function isControlMessage(control: Unchecked): control is ControlMessage {
  if (typeof control.refused === 'string') return true;
  if (control.hello !== undefined && !isIdentity(control.hello)) return false;
  if (control.asks !== undefined) return NODE_KINDS.includes(control.asks);
  const { ferrisdb, cluster, coordinators, book, nodes = [], sinceMs = 0 } = control;
  const isUpdate = ferrisdb === undefined;
  if (!isAddressMap(book) && !(isUpdate && book === undefined)) return false;
  if (!areCoordinators(coordinators) && !(isUpdate && coordinators === undefined)) return false;
  if (isUpdate) return !('nodes' in control) && (book !== undefined || coordinators !== undefined);
  return typeof cluster === 'string' && areNodes(nodes) && Number.isFinite(sinceMs);
}

export function areCoordinators(given: unknown): given is Coordinators {
  const { version, nodes } = (given ?? {}) as Partial<Coordinators>;
  return Number.isSafeInteger(version) && areNodes(nodes);
}

function areNodes(nodes: unknown): boolean {
  return Array.isArray(nodes) && nodes.every(isNode);
}

export function isAddressMap(book: unknown): book is AddressMap {
  if (typeof book !== 'object' || book === null) return false;
  return Object.entries(book).every(
    ([id, entry]) =>
      isNode(Number(id)) && isAddress(entry?.address) && Number.isFinite(entry.sinceMs),
  );
}

function isAddress(address: unknown): boolean {
  return typeof address === 'string' && parseAddress(address) !== undefined;
}

export function isNode(id: unknown): boolean {
  return Number.isInteger(id) && (id as number) > 0 && (id as number) < 1 << 16;
}

function otherVersion(version: unknown): FerrisError {
  const message = `the peer uses version ${version} of the protocol, but this release uses version ${PROTOCOL}; run the same release everywhere`;
  return new FerrisError('FERRIS_UNSUPPORTED', message);
}
