// The world of the recovery figures: a store, a client and a disk that can tear a chosen record.
//
//     disk     opens the store, on a disk that may lie about its syncs
//     ...      the writes, flushes, power cuts and restarts of src/systems/store/world.ts
//
// The client pads each value with spaces, so that its record covers a sector that no other record
// shares. The events omit that padding.

import { type EventOf, text, utf8, walName } from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  applyStoreAction,
  type ClientOperation,
  cutPower,
  openStore,
  prepareStoreWorld,
  type StoreAction,
  type StoreFigureEvent,
  type StoreWorld,
} from '../../../systems/store/world.ts';

/** With `survive: 'torn'`, only the record of the write with ID `tears` is torn, or else the last. */
export type Restart = Omit<Extract<StoreAction, { do: 'restart' }>, 'policy'> & {
  readonly tears?: number;
};

export type CrashAction =
  | Exclude<StoreAction, { do: 'restart' }>
  | Restart
  | { readonly do: 'disk'; readonly lies: boolean };

export type CrashEvent =
  StoreFigureEvent | { readonly type: 'client.disk'; readonly lies: boolean };

export const VALUE_BYTES = 1024;

export class CrashWorld {
  readonly #context: Context<CrashEvent>;
  /** The position of each record, by the ID of its write. */
  readonly #records: EventOf<'wal.append'>[] = [];
  #world: StoreWorld;

  constructor(context: Context<CrashEvent>) {
    this.#context = context;
    this.#world = this.#prepare(false);
  }

  apply(action: CrashAction): void {
    if (action.do === 'disk') {
      this.#context.trace({ type: 'client.disk', lies: action.lies });
      this.#world = this.#prepare(action.lies);
      openStore(this.#world);
    } else if (action.do === 'write') {
      const operations = mapValues(action.operations, (value) => value.padEnd(VALUE_BYTES));
      applyStoreAction(this.#world, { ...action, operations });
    } else if (action.do === 'restart' && action.survive === 'torn') this.#tear(action);
    else applyStoreAction(this.#world, action);
  }

  cutPower(): void {
    cutPower(this.#world);
  }

  #prepare(syncLies: boolean): StoreWorld {
    const trace = (event: StoreFigureEvent) => {
      if (event.type === 'wal.append') this.#records[this.#world.writes - 1] = event;
      this.#context.trace(withoutPadding(event));
    };
    return prepareStoreWorld({ seed: this.#context.seed, trace }, { syncLies });
  }

  /** Tears the sector in the middle of a record, unless it is synced, and keeps every other. */
  #tear(restart: Restart): void {
    const record = this.#records[restart.tears ?? -1] ?? this.#records.at(-1);
    const { log = 0, offset = 0, size = 0 } = record ?? {};
    const middle = offset + size / 2;
    const sector = (file: string, start: number, bytes: number) =>
      file === walName(log) && start <= middle && middle < start + bytes ? 'torn' : 'kept';
    applyStoreAction(this.#world, { ...restart, policy: { sector } });
  }
}

function mapValues(
  operations: readonly ClientOperation[],
  change: (value: string) => string,
): ClientOperation[] {
  return operations.map(([key, value]) => [key, value === null ? null : change(value)]);
}

function withoutPadding(event: StoreFigureEvent): StoreFigureEvent {
  switch (event.type) {
    case 'client.write':
      return { ...event, operations: mapValues(event.operations, (value) => value.trimEnd()) };
    case 'client.read':
      return { ...event, value: event.value?.trimEnd() ?? null };
    case 'memtable.insert':
      return { ...event, value: utf8(text(event.value).trimEnd()) };
    default:
      return event;
  }
}
