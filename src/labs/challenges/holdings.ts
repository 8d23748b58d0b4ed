// Inspects what a server holds: the transfers in a coordinator's log, and the balances in a storage
// server's memory and on its disk. Durability is read from the simulated disk, because a server
// that skips its syncs is mistaken about it.

import {
  accountKey,
  type CoordinatorView,
  decodeRecord,
  type FaultyFiles,
  programOf,
  readBatch,
  type StorageView,
  text,
  userKey,
  utf8,
  type World,
} from '../../kit/engine.ts';
import type { DatabaseWorldEvent } from '../../systems/database/world.ts';
import { accountOf, NODES, OWNERS } from './moves.ts';

/** One attempt of a transfer, as a commit record describes it. */
export interface Commit {
  readonly payer: number;
  readonly attempt: number;
  readonly writes: readonly (readonly [account: number, balance: number])[];
}

export interface LoggedTransfer extends Pick<Commit, 'payer' | 'attempt'> {
  readonly storage: 'volatile' | 'durable' | 'lost';
  /** Set if the entry was applied and wrote nothing, as a conflict or a duplicate. */
  readonly isVoid: boolean;
}

export interface StoredBalance {
  readonly inMemory: number | undefined;
  readonly onDisk: number | undefined;
  readonly isFlipped: boolean;
}

/** True if a storage server has loaded a flipped bit from its disk. */
export function hasLoadedFlip(balances: readonly StoredBalance[] = []): boolean {
  return balances.some(({ isFlipped, inMemory, onDisk }) => isFlipped && inMemory === onDisk);
}

export type HoldingsEvent =
  | { readonly type: 'bank.log'; readonly transfers: readonly LoggedTransfer[] }
  | { readonly type: 'bank.balances'; readonly balances: readonly StoredBalance[] };

/** The position of a balance's first digit. */
interface DiskPlace {
  readonly file: string;
  readonly offset: number;
  readonly balance: number;
}

/** Returns the transfer in an encoded log record, if it has one. */
export function commitIn(bytes: Uint8Array): Commit | undefined {
  const { record } = decodeRecord(bytes);
  if (record.type !== 'commit' || record.readVersion === 0) return undefined;
  const writes: [number, number][] = [];
  let tag = '';
  // A value is a balance and the attempt that wrote it: `70 #100.7`.
  readBatch(record.writes, (_kind, key, value) => {
    const [balance, writer = ''] = text(value).split(' #');
    writes.push([Number(text(key).slice(-4)), Number(balance)]);
    tag = writer;
  });
  const [client = 0, attempt = 0] = tag.split('.').map(Number);
  return { payer: accountOf(client), attempt, writes };
}

/** Reports the holdings of each server whenever they change. */
export class Inspector {
  readonly #world: World;
  readonly #emit: (server: number, event: HoldingsEvent) => void;
  /** The length of the log when the accounts were open. */
  readonly #openingIndex: number;
  readonly #reported = new Map<number, HoldingsEvent>();
  /** The void entries, by term and index. */
  readonly #voided = new Set<string>();
  /** The durable attempts and the flipped bits, each prefixed by a node ID. */
  readonly #durable = new Set<string>();
  readonly #flipped = new Set<string>();

  constructor(world: World, emit: (server: number, event: HoldingsEvent) => void) {
    this.#world = world;
    this.#emit = emit;
    this.#openingIndex = programOf<CoordinatorView>(world, 1)?.machine?.appliedIndex ?? 0;
  }

  observe(event: DatabaseWorldEvent, node: number): void {
    if (event.type !== 'coordinator.apply' || event.writes !== undefined) return;
    const log = programOf<CoordinatorView>(this.#world, node)?.raft?.status().log;
    this.#voided.add(`${log?.termAt(event.version)} ${event.version}`);
  }

  /** A coordinator that is down or still starting keeps its last report. */
  inspect(node: number): void {
    this.#report(node, NODES.storage.includes(node) ? this.#balances(node) : this.#log(node));
  }

  /** Returns the storage servers that would serve a flipped bit. */
  damagedReplicas(): number[] {
    return NODES.storage.filter((node) => {
      const last = this.#reported.get(node);
      return last?.type === 'bank.balances' && hasLoadedFlip(last.balances);
    });
  }

  losePower(node: number): void {
    const last = this.#reported.get(node);
    if (last?.type !== 'bank.log') return;
    const transfers = last.transfers.map((one) =>
      one.storage === 'volatile' ? ({ ...one, storage: 'lost' } as const) : one,
    );
    this.#report(node, { ...last, transfers });
  }

  /** Flips the lowest bit of a balance's first digit, which always yields another digit. */
  flip(node: number, account: number): void {
    const { state, disk } = this.#world.node(node);
    const place = state === 'down' ? undefined : findOnDisk(disk, account);
    if (place === undefined) return;
    const { file, offset } = place;
    this.#world.act({ do: 'disk', node, fault: 'rot', file, offset, bit: 0 });
    const name = `${node} ${file} ${offset}`;
    if (!this.#flipped.delete(name)) this.#flipped.add(name);
  }

  #log(node: number): HoldingsEvent | undefined {
    const raft = programOf<CoordinatorView>(this.#world, node)?.raft;
    if (raft === undefined) return undefined;
    const { log, persistedIndex } = raft.status();
    const { disk } = this.#world.node(node);
    const transfers: LoggedTransfer[] = [];
    for (let index = this.#openingIndex + 1; index <= log.lastIndex; index++) {
      const entry = log.entryAt(index);
      const commit = entry?.kind === 'command' && commitIn(entry.data);
      if (!entry || !commit) continue;
      const name = `${node} ${commit.attempt}`;
      const tag = `.${commit.attempt}`;
      const isOnDisk = () => disk.namesNow.some((file) => durableText(disk, file).includes(tag));
      if (index <= persistedIndex && !this.#durable.has(name) && isOnDisk())
        this.#durable.add(name);
      const storage = index <= persistedIndex && this.#durable.has(name) ? 'durable' : 'volatile';
      const isVoid = this.#voided.has(`${entry.term} ${index}`);
      transfers.push({ payer: commit.payer, attempt: commit.attempt, storage, isVoid });
    }
    return { type: 'bank.log', transfers };
  }

  #balances(node: number): HoldingsEvent {
    const store = programOf<StorageView>(this.#world, node)?.store;
    const { disk } = this.#world.node(node);
    const balances = OWNERS.map((_, account) => {
      const value = store?.get(userKey(utf8(accountKey(account))));
      const place = findOnDisk(disk, account);
      return {
        inMemory: value && Number.parseInt(text(value), 10),
        onDisk: place?.balance,
        isFlipped: this.#flipped.has(`${node} ${place?.file} ${place?.offset}`),
      };
    });
    return { type: 'bank.balances', balances };
  }

  #report(node: number, event: HoldingsEvent | undefined): void {
    if (!event || JSON.stringify(event) === JSON.stringify(this.#reported.get(node))) return;
    this.#reported.set(node, event);
    this.#emit(node, event);
  }
}

/** Returns the bytes of a file that would survive a power cut, one character for each. */
function durableText(disk: FaultyFiles, file: string): string {
  const bytes = disk.bytesOf(file).subarray(0, disk.durableBytesOf(file));
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}

/**
 * Finds the newest durable value of an account. The stores of a challenge never flush, so it is in
 * a write-ahead log, where one length byte separates a key from its value.
 */
function findOnDisk(disk: FaultyFiles, account: number): DiskPlace | undefined {
  const key = accountKey(account);
  for (const file of disk.namesNow
    .filter((name) => name.endsWith('.wal'))
    .toSorted()
    .reverse()) {
    const durable = durableText(disk, file);
    const at = durable.lastIndexOf(key);
    if (at < 0) continue;
    const offset = at + key.length + 1;
    return { file, offset, balance: Number.parseInt(durable.slice(offset), 10) };
  }
  return undefined;
}
