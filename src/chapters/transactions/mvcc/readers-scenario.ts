// Scenario: three snapshots are open on a store, and the reader marks the versions that a
// compaction can drop.
//
// The compaction's event contains the marks and the versions that were actually dropped, found by
// comparing the tables before and after.

import type { Recorded, Snapshot } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { integer, listOf, oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario } from '../../../kit/play/scenario.ts';
import { listText } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { OneRunStore } from './one-run-store.ts';
import { KEYS, nextPrice, VERSIONS_MAX, type Version } from './versions.ts';

export type ReadersAction =
  | { readonly do: 'put'; readonly key: string }
  /** Opens a snapshot at the newest version. */
  | { readonly do: 'open' }
  /** Closes one snapshot at this version, even if there are several. */
  | { readonly do: 'close'; readonly version: number }
  | { readonly do: 'compact'; readonly marked: readonly number[] };

/** The result of a compaction, with the reader's prediction. */
export interface Compacted {
  readonly marked: readonly number[];
  readonly dropped: readonly number[];
  /** The versions held by snapshots, in ascending order. */
  readonly held: readonly number[];
}

export type ReadersEvent =
  | { readonly type: 'client.put'; readonly version: Version }
  | { readonly type: 'reader.open' | 'reader.close'; readonly version: number }
  | ({ readonly type: 'client.compact' } & Compacted);

export interface ReadersState {
  readonly versions: readonly Version[];
  readonly held: readonly number[];
  readonly dropped: readonly number[];
  readonly compactions: readonly Compacted[];
}

export class ReadersWorld {
  readonly #trace: (event: ReadersEvent) => void;
  readonly #store: OneRunStore;
  #versions: readonly Version[] = [];
  #readers: Snapshot[] = [];

  constructor({ seed, trace }: Context<ReadersEvent>) {
    this.#trace = trace;
    this.#store = new OneRunStore(seed);
  }

  apply(action: ReadersAction): void {
    if (action.do === 'put') this.#put(action.key);
    else if (action.do === 'open') this.#open();
    else if (action.do === 'close') this.#close(action.version);
    else if (this.#versions.length > 0) this.#compact(action.marked);
  }

  /** Flushes each write to its own table, so that only a compaction can drop a version. */
  #put(key: string): void {
    const value = nextPrice(this.#versions, key);
    const version = { key, value, sequence: this.#store.put(key, value) };
    this.#store.flush();
    this.#versions = [...this.#versions, version];
    this.#trace({ type: 'client.put', version });
  }

  #open(): void {
    const reader = this.#store.snapshot();
    this.#readers.push(reader);
    this.#trace({ type: 'reader.open', version: reader.sequence });
  }

  #close(version: number): void {
    const reader = this.#readers.find(({ sequence }) => sequence === version);
    if (reader === undefined) return;
    reader.release();
    this.#readers = this.#readers.filter((other) => other !== reader);
    this.#trace({ type: 'reader.close', version });
  }

  #compact(marked: readonly number[]): void {
    const before = this.#store.versions;
    this.#store.compact();
    const after = new Set(this.#store.versions);
    const dropped = before.filter((sequence) => !after.has(sequence));
    const held = this.#readers.map(({ sequence }) => sequence);
    this.#trace({ type: 'client.compact', marked, dropped, held });
  }
}

const put = (key: string): ReadersAction => ({ do: 'put', key });
const OPEN: ReadersAction = { do: 'open' };

const EVENTS: Descriptions<ReadersEvent, ReadersState> = {
  'client.put': ({ version: { key, sequence, value } }) =>
    sentence`Write ${sequence} sets ${code(key)} to $${String(value)}.`,
  'reader.open': ({ version }) => `A reader opens and holds version ${version}.`,
  'reader.close'({ version }, { state }) {
    const others = state.held.filter((held) => held === version).length;
    const rest = others === 0 ? 'No reader holds it now.' : `It is still held by ${others} more.`;
    return `A reader at version ${version} closes. ${rest}`;
  },
  'client.compact': ({ dropped }) =>
    dropped.length === 0
      ? 'The compaction dropped nothing, because a reader can see every remaining version.'
      : sentence`The compaction ${{ concept: 'lost', text: 'dropped' }} ${listText(dropped)}, which no reader can see.`,
};

export const readers = defineScenario<ReadersWorld, ReadersAction, ReadersState, ReadersEvent>({
  id: 'readers',
  script: [
    ...['crab', 'eel', 'crab'].map(put),
    OPEN,
    OPEN,
    ...['crab', 'eel', 'crab', 'ray'].map(put),
    OPEN,
    ...['crab', 'eel', 'crab'].map(put),
  ],
  actions: {
    put: { label: ({ key }) => `Put ${key}`, fields: { key: oneOf(KEYS) } },
    open: 'Open a reader',
    close: {
      label: ({ version }) => `Close a reader at ${version}`,
      fields: { version: integer() },
    },
    compact: { label: 'Compact', fields: { marked: listOf(integer(), VERSIONS_MAX) } },
  },
  create: (context) => new ReadersWorld(context),
  initial: { versions: [], held: [], dropped: [], compactions: [] },
  project,
  opening: 'The price list starts empty. Readers will open between the writes.',
  prompt:
    'Two readers are at version 3, and one is at 7. Select the versions that can be dropped, and then compact.',
  narrate(passage) {
    const [entry] = passage.entries;
    return [entry ? passage.stepAt(entry, partsOf(entry.event)) : { caption: 'Nothing changes.' }];
  },
  events: EVENTS,
  buttons: ({ held }) =>
    [...new Set(held)].map((version) => ({ action: { do: 'close', version } })),
});

function project(state: ReadersState, { event }: Recorded<ReadersEvent>): ReadersState {
  switch (event.type) {
    case 'client.put':
      return { ...state, versions: [...state.versions, event.version] };
    case 'reader.open':
      return { ...state, held: [...state.held, event.version] };
    case 'reader.close':
      return { ...state, held: state.held.toSpliced(state.held.indexOf(event.version), 1) };
    case 'client.compact':
      return {
        ...state,
        dropped: [...state.dropped, ...event.dropped],
        compactions: [...state.compactions, event],
      };
  }
}

function partsOf(event: ReadersEvent): string | string[] {
  if (event.type === 'client.put') return `version-${event.version.sequence}`;
  if (event.type !== 'client.compact') return `reader-${event.version}`;
  return event.dropped.map((sequence) => `version-${sequence}`);
}
