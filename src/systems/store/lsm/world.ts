// The world of the storage lab: the store's world with tiny limits, and a client that accepts
// any key. Flushes and compactions run right after the write that makes them due.

import { Random, type Store, text, utf8 } from '../../../kit/engine.ts';
import type { Context, Cut } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  createStoreWorld,
  openStore,
  type StoreFigureEvent,
  type StoreWorld,
} from '../world.ts';

export type LsmAction =
  | { readonly do: 'put'; readonly key: string; readonly value: string }
  | { readonly do: 'delete'; readonly key: string }
  | { readonly do: 'get'; readonly key: string }
  | { readonly do: 'scan'; readonly key: string }
  | { readonly do: 'many' }
  | { readonly do: 'flush' }
  | { readonly do: 'compact' }
  | { readonly do: 'sync'; readonly isOn: boolean }
  | { readonly do: 'restart' }
  | Cut;

export type LsmEvent =
  | StoreFigureEvent
  | { readonly type: 'client.request'; readonly action: LsmAction }
  /** A scan has returned one key. */
  | { readonly type: 'client.scan'; readonly key: string; readonly value: string };

/** A memtable holds about seven short entries, and a compacted table about fifty. */
export const LIMITS = {
  memtableBytes: 352,
  level0Tables: 3,
  levelBytes: 1400,
  tableBytes: 700,
} as const;
export const HEIGHT_MAX = 4;
export const MANY_WRITES = 40;
export const SCAN_KEYS_MAX = 6;

const ANIMALS = `ant ape auk bat bee boa cat cod cow doe dog eel elk emu ewe fly fox gar gnu hen
  hog jay kea kid koi moa owl pig pug ram rat ray roe sow tui yak`.split(/\s+/);
/** One generated write in this many overwrites an earlier one, and another deletes one. */
const REPEAT_EVERY = 10;

export class LsmWorld {
  readonly machine: StoreWorld;
  readonly #trace: (event: LsmEvent) => void;
  readonly #random: Random;
  readonly #generatedKeys: string[] = [];
  #isSyncing = true;

  constructor(context: Context<LsmEvent>) {
    this.#trace = context.trace;
    this.#random = new Random(context.seed).fork('writes');
    // The default promotes one entry in 16, which would leave so short a list without towers.
    const coin = new Random(context.seed).fork('heights');
    const heights = (): number => {
      let height = 1;
      while (height < HEIGHT_MAX && coin.below(2) === 1) height++;
      return height;
    };
    this.machine = createStoreWorld(context, { ...LIMITS, heights, driven: true });
  }

  apply(action: LsmAction): void {
    const { store } = this.machine;
    this.#trace({ type: 'client.request', action });
    if (action.do === 'sync') this.#isSyncing = action.isOn;
    else if (store) this.#send(store, action);
    else if (action.do === 'restart') this.#restart();
  }

  #send(store: Store, action: LsmAction): void {
    switch (action.do) {
      case 'put':
        this.#write(store, action.key, action.value);
        break;
      case 'delete':
        this.#write(store, action.key, null);
        break;
      case 'get':
        applyStoreAction(this.machine, action);
        break;
      case 'scan':
        this.#scan(store, action.key);
        break;
      case 'many':
        for (let count = 0; count < MANY_WRITES; count++) this.#writeAny(store);
        break;
      case 'flush':
        store.flush();
        finishWork(store);
        break;
      case 'compact':
        store.compactRange();
        finishWork(store);
        break;
    }
  }

  #write(store: Store, key: string, value: string | null): void {
    const sync = this.#isSyncing ? 'full' : 'none';
    applyStoreAction(this.machine, { do: 'write', operations: [[key, value]], sync });
    finishWork(store);
  }

  #writeAny(store: Store): void {
    const random = this.#random;
    const keys = this.#generatedKeys;
    const draw = keys.length > 0 ? random.below(REPEAT_EVERY) : REPEAT_EVERY;
    const key = draw < 2 ? random.pick(keys) : `${random.pick(ANIMALS)}${random.below(10)}`;
    keys.push(key);
    this.#write(store, key, draw === 0 ? null : String(random.below(1000)));
  }

  #scan(store: Store, from: string): void {
    const scan = store.scan({ gte: utf8(from), limit: SCAN_KEYS_MAX });
    while (scan.next())
      this.#trace({ type: 'client.scan', key: text(scan.key), value: text(scan.value) });
  }

  /** Of the outcomes that a disk allows, this is the plainest: only unsynced bytes are lost. */
  #restart(): void {
    const { machine } = this;
    machine.disk = machine.disk.restart({ policy: { sizeBytes: (_, durable) => durable } });
    openStore(machine);
  }
}

function finishWork(store: Store): void {
  while (store.workDue) store.work();
}
