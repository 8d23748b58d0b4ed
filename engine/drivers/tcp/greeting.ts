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
// Every process forwards the addresses and coordinators that are new to it. Release 11223b8 neither
// sends nor reads `hello` (legacy.ts).

import { text, utf8 } from '../../base/bytes.ts';
import { FerrisError, isFerrisError } from '../../base/errors.ts';
import { type Hello, isIdentity } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { parseAddress } from './address.ts';

export const PROTOCOL = 1;

export interface BookEntry {
  readonly address: string;
  /** The start time of the process. It increases with each start, even if the clock steps back. */
  readonly sinceMs: number;
}

/** The address book: the address of each server node. */
export type Book = Readonly<Record<NodeId, BookEntry>>;

/** The kinds of node ID. Each kind has its own range (node-ids.ts). */
export type Newcomer = 'coordinator' | 'server' | 'client';

const NEWCOMERS: readonly Newcomer[] = ['coordinator', 'server', 'client'];

export interface Question {
  readonly ferrisdb: number;
  readonly asks: Newcomer;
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
export interface Knowledge {
  readonly coordinators: Coordinators;
  readonly book: Book;
}

/** The response to a `Question`. */
export interface Introduction extends Knowledge {
  readonly ferrisdb: number;
  readonly cluster: string;
  readonly hello?: Hello | undefined;
  /** Only a server with a coordinator assigns IDs. */
  readonly id?: NodeId | undefined;
}

export interface Greeting extends Knowledge {
  readonly ferrisdb: number;
  /** The cluster's name: the addresses of its founders, in the order of their node IDs. */
  readonly cluster: string;
  /** The nodes of the sender. */
  readonly nodes: readonly NodeId[];
  /** Identifies the sender's process. */
  readonly sinceMs: number;
  readonly hello?: Hello | undefined;
}

export interface News extends Partial<Knowledge> {
  readonly hello?: Hello | undefined;
}

/** The reason for which the sender closes the connection. */
export interface Farewell {
  readonly refused: string;
}

export type Word = Question | Introduction | Greeting | News | Farewell;

/** The limit for a first message, which is enough for about 500 servers. */
export const WORD_BYTES_MAX = 1 << 17;

export function wordBytes(word: Word): Uint8Array {
  return utf8(JSON.stringify(word));
}

/**
 * Parses and validates a control message.
 * @throws FERRIS_UNSUPPORTED for another protocol or version
 */
export function wordIn(bytes: Uint8Array): Word {
  try {
    const word = JSON.parse(text(bytes)) as Partial<Question & Greeting & Farewell>;
    if (word.ferrisdb !== undefined && word.ferrisdb !== PROTOCOL)
      throw otherVersion(word.ferrisdb);
    if (isWord(word)) return word;
  } catch (error) {
    if (isFerrisError(error)) throw error;
  }
  throw new FerrisError('FERRIS_UNSUPPORTED', 'the peer does not use the FerrisDB protocol');
}

function isWord(word: Partial<Question & Greeting & Farewell>): word is Word {
  if (typeof word.refused === 'string') return true;
  if (word.hello !== undefined && !isIdentity(word.hello)) return false;
  if (word.asks !== undefined) return NEWCOMERS.includes(word.asks);
  const { ferrisdb, cluster, coordinators, book, nodes = [], sinceMs = 0 } = word;
  const isNews = ferrisdb === undefined;
  if (!isBook(book) && !(isNews && book === undefined)) return false;
  if (!areCoordinators(coordinators) && !(isNews && coordinators === undefined)) return false;
  if (isNews) return !('nodes' in word) && (book !== undefined || coordinators !== undefined);
  return typeof cluster === 'string' && areNodes(nodes) && Number.isFinite(sinceMs);
}

export function areCoordinators(given: unknown): given is Coordinators {
  const { version, nodes } = (given ?? {}) as Partial<Coordinators>;
  return Number.isSafeInteger(version) && areNodes(nodes);
}

function areNodes(nodes: unknown): boolean {
  return Array.isArray(nodes) && nodes.every(isNode);
}

export function isBook(book: unknown): book is Book {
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
