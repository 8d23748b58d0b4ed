// The main loops of a tab's worker: it reads the accounts, makes transfers if they are enabled, and
// reports its status to its page and the other tabs.
//
// The loops run in the worker because browsers throttle the timers of hidden pages, but hardly
// throttle those of their workers.

import { type Database, isFerrisError } from '../../kit/engine.ts';
import { type Bank, openAccounts, readBank, setMoving, transfer } from './bank.ts';
import { Departures } from './departures.ts';
import type { Report, TabStatus } from './protocol.ts';
import type { TabServer } from './server.ts';
import { takenSlots } from './slots.ts';

const READ_MS = 200;
const MOVE_MS = 150;
const BROADCAST_MS = 200;
/** Transfers stop when no tab has been visible for this long. */
const UNSEEN_MS = 2_000;

interface ReceivedStatus {
  readonly status: TabStatus;
  readonly atMs: number;
}

export class Host {
  readonly #slot: number;
  readonly #server: TabServer;
  readonly #send: (report: Report) => void;
  readonly #channel = new BroadcastChannel('ferrisdb:tabs:news');
  readonly #statuses = new Map<number, ReceivedStatus>();
  readonly #departures = new Departures();
  #taken: readonly number[] = [];
  #bank: Bank | undefined;
  #isSeen = true;
  /** The reader's requested setting, until a read confirms it. */
  #isMoving: boolean | undefined;

  constructor(slot: number, server: TabServer, send: (report: Report) => void) {
    this.#slot = slot;
    this.#server = server;
    this.#send = send;
    this.#channel.onmessage = ({ data }: MessageEvent<TabStatus>) => this.#onStatus(data);
  }

  /** Runs until an unexpected error occurs. */
  async run(): Promise<void> {
    await Promise.race([
      forever(BROADCAST_MS, async () => this.#broadcast()),
      forever(BROADCAST_MS, async () => this.#notice(await takenSlots())),
      forever(READ_MS, () => this.#read()),
      forever(MOVE_MS, () => this.#move()),
    ]);
  }

  setSeen(isSeen: boolean): void {
    this.#isSeen = isSeen;
  }

  setMoving(isMoving: boolean): void {
    this.#isMoving = isMoving;
    this.#report();
  }

  async #read(): Promise<void> {
    const isMoving = this.#isMoving;
    const isSet =
      isMoving !== undefined &&
      (await this.#request((db) => setMoving(db, isMoving).then(() => true))) === true;
    const bank = await this.#request(readBank);
    if (bank?.accounts.length === 0) await this.#request(openAccounts);
    else if (bank !== undefined) this.#bank = bank;
    if (isSet && this.#isMoving === isMoving) this.#isMoving = undefined;
  }

  async #move(): Promise<void> {
    const nowMs = performance.now();
    const isSeen = [...this.#statuses.values()].some(
      ({ status, atMs }) => status.isSeen && nowMs - atMs < UNSEEN_MS,
    );
    if (this.#bank?.isMoving === true && isSeen) await this.#request(transfer);
  }

  /**
   * Runs a request and records its latency. Returns undefined on a database error, and the caller
   * retries shortly.
   */
  async #request<T>(operation: (db: Database<'utf8'>) => Promise<T>): Promise<T | undefined> {
    const answered = this.#departures.asked(performance.now());
    try {
      return await operation(this.#server.db);
    } catch (error) {
      if (!isFerrisError(error)) throw error;
      return undefined;
    } finally {
      answered(performance.now());
    }
  }

  #broadcast(): void {
    const status = { slot: this.#slot, isSeen: this.#isSeen, ...this.#server.state() };
    this.#channel.postMessage(status);
    this.#onStatus(status);
    this.#report();
  }

  #onStatus(status: TabStatus): void {
    this.#statuses.set(status.slot, { status, atMs: performance.now() });
  }

  #notice(taken: readonly number[]): void {
    for (const slot of this.#taken) {
      if (taken.includes(slot)) continue;
      const led = this.#statuses.get(slot)?.status.raft?.role === 'leader';
      this.#departures.left(slot, led, performance.now());
      this.#statuses.delete(slot);
    }
    this.#taken = taken;
  }

  #report(): void {
    const nowMs = performance.now();
    const tabs = [...this.#statuses.values()].map(({ status, atMs }) => ({
      ...status,
      silentMs: nowMs - atMs,
    }));
    const bank = this.#bank && { ...this.#bank, isMoving: this.#isMoving ?? this.#bank.isMoving };
    this.#send({
      taken: this.#taken,
      tabs,
      bank,
      usualMs: this.#departures.usualMs,
      departures: this.#departures.at(nowMs),
    });
  }
}

async function forever(pauseMs: number, work: () => Promise<void>): Promise<never> {
  for (;;) {
    await work();
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}
