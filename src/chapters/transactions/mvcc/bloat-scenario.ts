// Scenario: the space cost of a forgotten reader. Three stores receive the same writes and are
// compacted after each round. They keep:
//
//     no reader       the newest version of each key
//     one reader      also the version that the reader sees
//     oldest first    also every version newer than the reader, which is PostgreSQL's rule
//
// The third store also runs this engine. It emulates PostgreSQL's rule by holding a snapshot for
// every write since the reader opened, so the sizes are not PostgreSQL's.

import type { Recorded, Snapshot } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { type ActionButton, type Context, defineScenario } from '../../../kit/play/scenario.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import { OneRunStore } from './one-run-store.ts';

export const RULES = ['none', 'exact', 'oldest'] as const;
export type Rule = (typeof RULES)[number];

export const KEYS_WRITTEN = 16;
export const WRITES_PER_KEY = 4;
export const ROUNDS_MAX = 14;
const VALUE_CHARACTERS = 100;

export type BloatAction = { readonly do: 'round' | 'open' | 'close' };

/** One measurement per store. */
export type Sizes = Readonly<Record<Rule, number>>;

export type BloatEvent =
  | {
      readonly type: 'client.round';
      readonly bytes: Sizes;
      /** The number of entries in the tables. */
      readonly versions: Sizes;
    }
  | { readonly type: 'reader.open' | 'reader.close'; readonly version: number };

export interface Round {
  readonly bytes: Sizes;
  readonly versions: Sizes;
  /** Whether the forgotten reader was open during the round. */
  readonly isHeld: boolean;
}

export interface BloatState {
  readonly rounds: readonly Round[];
  readonly isHeld: boolean;
}

export class BloatWorld {
  readonly #trace: (event: BloatEvent) => void;
  readonly #stores: Readonly<Record<Rule, OneRunStore>>;
  #held: Snapshot[] = [];

  constructor({ seed, trace }: Context<BloatEvent>) {
    this.#trace = trace;
    this.#stores = {
      none: new OneRunStore(seed),
      exact: new OneRunStore(seed),
      oldest: new OneRunStore(seed),
    };
  }

  apply({ do: verb }: BloatAction): void | Iterator<void> {
    const isHeld = this.#held.length > 0;
    if (verb === 'round') return this.#round(isHeld);
    if (verb === 'open' && !isHeld) this.#open();
    else if (verb === 'close' && isHeld) this.#close();
  }

  #open(): void {
    this.#held = [this.#stores.exact.snapshot(), this.#stores.oldest.snapshot()];
    this.#trace({ type: 'reader.open', version: this.#version });
  }

  #close(): void {
    const version = this.#version;
    for (const snapshot of this.#held) snapshot.release();
    this.#held = [];
    this.#trace({ type: 'reader.close', version });
  }

  get #version(): number {
    return this.#held[0]?.sequence ?? 0;
  }

  *#round(isHeld: boolean): Generator<void> {
    for (let write = 0; write < WRITES_PER_KEY * KEYS_WRITTEN; write++) {
      const key = `key ${String(write % KEYS_WRITTEN).padStart(2, '0')}`;
      for (const rule of RULES)
        this.#stores[rule].put(key, `${write}`.padEnd(VALUE_CHARACTERS, '.'));
      if (isHeld) this.#held.push(this.#stores.oldest.snapshot());
      yield;
    }
    for (const rule of RULES) {
      this.#stores[rule].compact();
      yield;
    }
    const bytes = this.#of((store) => store.tableBytes);
    const versions = this.#of((store) => store.versions.length);
    this.#trace({ type: 'client.round', bytes, versions });
  }

  #of(measure: (store: OneRunStore) => number): Sizes {
    const { none, exact, oldest } = this.#stores;
    return { none: measure(none), exact: measure(exact), oldest: measure(oldest) };
  }
}

const ROUND: BloatAction = { do: 'round' };

const EVENTS: Descriptions<BloatEvent, BloatState> = {
  'reader.open': ({ version }) =>
    `A reader opens at version ${version}, and its program forgets to close it.`,
  'reader.close': () =>
    sentence`The reader is closed, so the next compaction drops the old ${{ concept: 'version', text: 'versions' }}.`,
  'client.round'({ versions: { none, exact, oldest } }, { state }) {
    const round = `After round ${state.rounds.length} and its compaction,`;
    return exact === none && oldest === none
      ? `${round} each store keeps only the newest version of its ${none} keys.`
      : `${round} the open reader makes one store keep ${exact} versions instead of ${none}. PostgreSQL’s rule keeps ${oldest}.`;
  },
};

export const bloat = defineScenario<BloatWorld, BloatAction, BloatState, BloatEvent>({
  id: 'bloat',
  script: [
    ROUND,
    ROUND,
    { do: 'open' },
    ...Array.from({ length: 6 }, () => ROUND),
    { do: 'close' },
    ROUND,
  ],
  actions: { round: 'Write a round', open: 'Open a reader', close: 'Close the reader' },
  create: (context) => new BloatWorld(context),
  initial: { rounds: [], isHeld: false },
  project,
  opening: 'Three stores start empty and receive the same writes.',
  narrate(passage) {
    const { isHeld } = passage.after;
    const step = passage.stepAt(passage.entries[0], isHeld ? ['exact', 'oldest'] : RULES);
    return [step ?? { caption: `The reader is already ${isHeld ? 'open' : 'closed'}.` }];
  },
  events: EVENTS,
  buttons,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'reader.close'),
});

function project(state: BloatState, { event }: Recorded<BloatEvent>): BloatState {
  if (event.type !== 'client.round') return { ...state, isHeld: event.type === 'reader.open' };
  const { bytes, versions } = event;
  return { ...state, rounds: [...state.rounds, { bytes, versions, isHeld: state.isHeld }] };
}

function buttons({ rounds, isHeld }: BloatState): ActionButton<BloatAction>[] {
  const isFull = rounds.length >= ROUNDS_MAX;
  return [
    { action: ROUND, ...(isFull && { unavailable: 'The figure has no room for more.' }) },
    { action: { do: isHeld ? 'close' : 'open' } },
  ];
}
