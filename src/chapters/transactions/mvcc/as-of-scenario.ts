// Scenario: a price list that is updated repeatedly and read at every sequence number.
//
// After each write, the store is scanned at every sequence number from 1. The figure therefore
// shows actual engine results, and demonstrates that old snapshots do not change.

import {
  Batch,
  Committer,
  MemoryFiles,
  Store,
  StoreTransaction,
  text,
  utf8,
} from '../../../kit/engine.ts';
import { boolean, integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type ActionButton, type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { KEYS, misreadOf, nextPrice, VERSIONS_MAX, type Version } from './versions.ts';

type Write = {
  readonly do: 'put' | 'delete';
  readonly key: string;
  /** Flushes the memtable after the write, so that the scans read a table. */
  readonly flushes?: boolean;
  /** Bounds the scans after this write to one key. */
  readonly only?: string;
};

export type AsOfAction =
  | Write
  /** Moves the reader to another sequence number. */
  | { readonly do: 'read'; readonly at: number }
  /** Two clients read the price of crab, and then both add $1 to it. */
  | { readonly do: 'race'; readonly isChecked: boolean };

/** The result of a scan: the sequence number of the visible version of each key. */
type Found = readonly number[];

export type AsOfEvent =
  | {
      readonly type: 'client.version';
      readonly version: Version;
      /** The scan results at sequence numbers 1, 2 and so on. */
      readonly found: readonly Found[];
      readonly only?: string;
    }
  | { readonly type: 'reader.scan'; readonly at: number };

export interface AsOfState {
  readonly versions: readonly Version[];
  readonly found: readonly Found[];
  readonly only?: string | undefined;
  /** The sequence number of the reader that the figure draws. */
  readonly reader: number;
}

export class AsOfWorld {
  readonly #trace: (event: AsOfEvent) => void;
  readonly #store: Store;
  readonly #versions: Version[] = [];

  constructor({ seed, trace }: Context<AsOfEvent>) {
    this.#trace = trace;
    this.#store = Store.open({ files: new MemoryFiles(), seed, compaction: 'none' });
  }

  apply(action: AsOfAction): void {
    if (action.do === 'race') this.#race(action.isChecked);
    else if (action.do !== 'read') this.#write(action);
    else if (action.at <= this.#versions.length) {
      this.#scan(action.at);
      this.#trace({ type: 'reader.scan', at: action.at });
    }
  }

  #write({ do: verb, key, flushes, only }: Write): void {
    const value = verb === 'delete' ? null : nextPrice(this.#versions, key);
    const batch = new Batch();
    this.#store.write(value === null ? batch.delete(utf8(key)) : batch.put(utf8(key), utf8(value)));
    if (flushes) this.#store.flush();
    this.#record(key, value, only);
  }

  #race(isChecked: boolean): void {
    const committer = new Committer(this.#store);
    const isolation = isChecked ? 'serializable' : 'read committed';
    const begin = () => {
      const tx = new StoreTransaction(this.#store, committer, isolation);
      const price = String(Number(text(tx.get(utf8('crab')) ?? utf8('0'))) + 1);
      tx.writes.put(utf8('crab'), utf8(price));
      return { tx, price };
    };
    for (const { tx, price } of [begin(), begin()])
      if (tx.commit() === undefined) this.#record('crab', price);
  }

  /** Opens a reader at the latest write, and has every reader scan again. */
  #record(key: string, value: string | null, only?: string): void {
    const version = { key, sequence: this.#store.snapshot().sequence, value };
    this.#versions.push(version);
    const found = this.#versions.map(({ sequence }) => this.#scan(sequence, only));
    // The Code panel shows an edit's last call, so repeat a wrong scan up to its wrong version.
    const wrong = misreadOf(this.#versions, found, only);
    if (wrong) this.#scan(wrong.at, only, wrong.seen[0]?.sequence);
    this.#trace({ type: 'client.version', version, found, ...(only && { only }) });
  }

  /** Scans at a sequence number, which is the only input that the store needs. */
  #scan(sequence: number, only?: string, last = 0): Found {
    const bounds = only === undefined ? {} : { gte: utf8(only), lte: utf8(only) };
    // The limit ends the scan even if an edited engine never advances.
    const scan = this.#store.scan({ ...bounds, limit: VERSIONS_MAX }, { sequence });
    if (only && scan.next()) scan.seek(utf8(only)); // starts again, to exercise a seek
    const found: number[] = [];
    while (found.at(-1) !== last && scan.next())
      found.push(this.#versionOf(text(scan.key), text(scan.value), sequence));
    scan.close();
    return found;
  }

  /** A value identifies its version, except after a race, which writes one price twice. */
  #versionOf(key: string, value: string, at: number): number {
    const equal = this.#versions.filter((one) => one.key === key && one.value === value);
    const version = equal.findLast(({ sequence }) => sequence <= at) ?? equal[0];
    if (version === undefined) throw new Error(`no version of ${key} is ${value}`);
    return version.sequence;
  }
}

const put = (key: string): AsOfAction => ({ do: 'put', key });
const fields = { key: oneOf(KEYS), flushes: optional(boolean), only: optional(oneOf(KEYS)) };

function label({ do: verb, key, flushes, only }: Write): string {
  const write = verb === 'put' ? `Raise the price of ${key}` : `Delete ${key}`;
  return [write, flushes && 'flush', only && `scan only ${only}`].filter(Boolean).join(', then ');
}

export const asOf = defineScenario<AsOfWorld, AsOfAction, AsOfState, AsOfEvent>({
  id: 'as-of',
  script: [
    ...['crab', 'eel', 'ray', 'crab', 'eel'].map(put),
    { do: 'delete', key: 'ray' },
    ...['tuna', 'crab'].map(put),
  ],
  actions: {
    put: { label, fields },
    delete: { label, fields },
    read: { label: ({ at }) => `Read at ${at}`, fields: { at: integer(1, VERSIONS_MAX) } },
    race: { label: 'Two clients add $1', fields: { isChecked: boolean } },
  },
  create: (context) => new AsOfWorld(context),
  initial: { versions: [], found: [], reader: 4 },
  project(state, { event }) {
    if (event.type === 'reader.scan') return { ...state, reader: event.at };
    const { version, found, only } = event;
    const versions = [...state.versions, version];
    // On an edited engine, the figure draws the first reader that gets a wrong result.
    return { versions, found, only, reader: misreadOf(versions, found, only)?.at ?? state.reader };
  },
  opening: 'The price list starts empty. Each write gets the next sequence number.',
  prompt: sentence`The reader sees only the ${{ concept: 'version', text: 'versions' }} in its column. Raise the price of crab: does the reader’s result change?`,
  narrate: (passage) => (passage.action.do === 'race' ? narrateRace(passage) : narrate(passage)),
  events: {
    'reader.scan'({ at }, { state }) {
      const last = state.versions[at - 1];
      const deleted = last?.value === null ? ` Its version of ${last.key} is a delete.` : '';
      return `The reader at ${at} sees each key’s newest version up to write ${at}: ${pricesAt(state, at)}.${deleted}`;
    },
    'client.version'({ version: { key, sequence, value } }) {
      const effect = value === null ? `marks ${key} as deleted` : `sets ${key} to $${value}`;
      return `Write ${sequence} adds a version that ${effect}. It overwrites nothing.`;
    },
  },
  buttons,
});

/** Lists the prices that the engine returned at a sequence number. */
export function pricesAt({ versions, found }: AsOfState, at: number): string {
  const seen = versions.filter(({ sequence }) => found[at - 1]?.includes(sequence));
  const prices = seen.map(({ key, value }) => `${key}\u00a0$${value}`);
  return prices.sort().join(', ') || 'nothing';
}

function narrate(passage: Passage<AsOfAction, AsOfState, AsOfEvent>): StepDrafts {
  const write = passage.find('client.version');
  if (!write) return [passage.stepAt('reader.scan', 'results')];
  const { key, sequence, value } = write.event.version;
  const { reader, only } = passage.after;
  const seen = value === null ? `no ${key}` : `${key} at $${value}`;
  return [
    passage.stepAt(write, `version-${sequence}`),
    reader < sequence &&
      !only && {
        caption: `A new reader sees ${seen}. The reader at ${reader} ignores write ${sequence}, which came after it started, so its result does not change.`,
        focus: 'results',
        // Every reader scans after a write, so the breakpoint needs to know which one is drawn.
        code: { name: 'skip', at: { ...write, event: { ...write.event, reader } } },
      },
  ];
}

function narrateRace(passage: Passage<AsOfAction, AsOfState, AsOfEvent>): StepDrafts {
  const [first, second] = passage.all('client.version');
  if (!first) return [];
  const { sequence, value } = first.event.version;
  const focus = ['results', `version-${sequence}`, `version-${sequence + 1}`];
  const read = `Two clients both read crab at $${Number(value) - 1}.`;
  const lost = `The second client also writes $${value}. Both clients added $1, but the price rose by only $1.`;
  const aborts = `The second client aborts, because write ${sequence} changed the price after its read. It has to retry from $${value}.`;
  return [
    { caption: `${read} The first adds $1, and writes $${value}.`, at: first, focus },
    { caption: second ? lost : aborts, code: second ?? 'conflict', focus },
  ];
}

function buttons({ versions }: AsOfState): ActionButton<AsOfAction>[] {
  const full = versions.length >= VERSIONS_MAX ? 'The figure has no room for more.' : undefined;
  const eel = versions.findLast(({ key }) => key === 'eel');
  const gone = eel?.value ? undefined : 'There is no eel to delete.';
  return [
    { action: put('crab'), unavailable: full },
    { action: { do: 'delete', key: 'eel' }, unavailable: full ?? gone },
  ];
}
