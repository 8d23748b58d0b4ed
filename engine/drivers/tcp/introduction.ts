// One request and one response on a connection of their own: how a new process gets its node ID and
// the cluster's addresses, and how a starting server has its directory verified (admission.ts).

import { FerrisError } from '../../base/errors.ts';
import type { NodeId } from '../../env/program.ts';
import { addressOf } from './address.ts';
import { Connection } from './connection.ts';
import type { Introduction, Knowledge, Newcomer, Question, Word } from './greeting.ts';
import { PROTOCOL } from './greeting.ts';
import { dial } from './sockets.ts';

export interface Introduced extends Knowledge {
  readonly cluster: string;
  readonly id: NodeId;
}

const RESPONSE_TIMEOUT_MS = 3_000;

/**
 * Asks the addresses in turn for a node ID, and then the coordinators that they name.
 * @throws FERRIS_NO_QUORUM with the reason for each address
 */
export async function introduce(
  addresses: readonly string[],
  newcomer: Newcomer,
  key: Buffer | undefined,
): Promise<Introduced> {
  const reasons: string[] = [];
  // Iterating over a set also visits the elements that are added meanwhile.
  const candidates = new Set(addresses);
  for (const address of candidates) {
    try {
      const question = { ferrisdb: PROTOCOL, asks: newcomer };
      const { id, cluster, book, coordinators } = await ask(address, question, key);
      if (id !== undefined) return { id, cluster, book, coordinators };
      reasons.push(`${address}: not a coordinator of a running cluster`);
      for (const node of coordinators.nodes) candidates.add(book[node]?.address ?? address);
    } catch (error) {
      reasons.push(`${address}: ${(error as Error).message}`);
    }
  }
  const hint = reasons.some((reason) => reason.includes('secret')) ? '' : '; is it running?';
  const message = `could not connect to the cluster (${reasons.join('; ')})${hint}`;
  throw new FerrisError('FERRIS_NO_QUORUM', message);
}

/** Rejects with an error whose message is suitable for users. */
export function ask(
  address: string,
  question: Question,
  key: Buffer | undefined,
  signal?: AbortSignal,
): Promise<Introduction> {
  return new Promise((resolve, reject) => {
    const socket = dial(addressOf(address), key);
    const giveUp = (): void => {
      // A server of release 11223b8 without a secret does not respond to a TLS handshake.
      const hint =
        key === undefined || socket.connecting ? '' : '; the server may not use a secret';
      socket.destroy(new Error(`no response${hint}`));
    };
    const timer = setTimeout(giveUp, RESPONSE_TIMEOUT_MS);
    signal?.addEventListener('abort', giveUp);
    const onWord = (word: Word): void => {
      if ('refused' in word) reject(new Error(word.refused));
      else if ('ferrisdb' in word && !('asks' in word)) resolve(word);
      connection.close();
    };
    const onClose = (reason: NodeJS.ErrnoException | undefined): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      const hint = key === undefined ? '; it may require a secret' : '';
      const isClosedByPeer = reason === undefined || reason.code === 'ECONNRESET';
      reject(isClosedByPeer ? new Error(`the server closed the connection${hint}`) : reason);
    };
    const connection = new Connection(socket, { onWord, onMessage: () => {}, onClose }, address);
    connection.say(question);
  });
}
