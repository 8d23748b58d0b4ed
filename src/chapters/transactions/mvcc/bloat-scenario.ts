// Scenario: the space cost of a forgotten reader. Three stores receive the same writes and are
// compacted after each round. They keep:
//
//     none      the newest version of each key
//     exact     also the version that the reader sees
//     oldest    also every version newer than the reader, which is PostgreSQL's rule
//
// The third store also runs this engine. It emulates PostgreSQL's rule by holding a snapshot for
// every write since the reader opened, so the sizes are not PostgreSQL's.

import type { Snapshot } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { type ActionButton, type Context, defineScenario } from '../../../kit/play/scenario.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { OneRunStore } from './one-run-store.ts';

export const RULES = ['none', 'exact', 'oldest'] as const;
export type Rule = (typeof RULES)[number];

export const KEYS_WRITTEN = 16;
const WRITES_PER_KEY = 4;
/** The figure has room for the versions of six rounds. */
export const KEPT_MAX = KEYS_WRITTEN * (1 + 6 * WRITES_PER_KEY);
const VALUE_CHARACTERS = 100;

export type BloatAction = { readonly do: 'round' | 'open' | 'close' };

/** One measurement per store. */
export type Sizes = Readonly<Record<Rule, number>>;

export type BloatEvent =
  | { readonly type: 'client.round'; readonly bytes: Sizes; readonly versions: Sizes }
  | { readonly type: 'reader.open' | 'reader.close'; readonly version: number };

export interface BloatState {
  /** The contents of the tables after the latest round. */
  readonly bytes: Sizes;
  readonly versions: Sizes;
  /** Whether the forgotten reader is open. */
  readonly isHeld: boolean;
  /** Whether the open reader's versions have been overwritten. */
  readonly isBehind: boolean;
}

const perStore = <T>(of: (rule: Rule) => T) => ({
  none: of('none'),
  exact: of('exact'),
  oldest: of('oldest'),
});

export class BloatWorld {
  readonly #trace: (event: BloatEvent) => void;
  readonly #stores: Readonly<Record<Rule, OneRunStore>>;
  #held: Snapshot[] = [];

  constructor({ seed, trace }: Context<BloatEvent>) {
    this.#trace = trace;
    this.#stores = perStore(() => new OneRunStore(seed));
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
    this.#trace({ type: 'reader.close', version: this.#version });
    for (const snapshot of this.#held.splice(0)) snapshot.release();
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
    const bytes = perStore((rule) => this.#stores[rule].tableBytes);
    const versions = perStore((rule) => this.#stores[rule].versions.length);
    this.#trace({ type: 'client.round', bytes, versions });
  }
}

const ROUND: BloatAction = { do: 'round' };

const EVENTS: Descriptions<BloatEvent, BloatState> = {
  'reader.open': () => 'A reader opens, and will stay open while other clients write.',
  'reader.close': () =>
    sentence`The reader is closed, so the next compaction drops the old ${{ concept: 'version', text: 'versions' }}.`,
  'client.round': ({ versions: { none, exact, oldest } }) =>
    oldest === none
      ? `No reader needs an old version, so after the compaction each store keeps ${none} versions, one for each key.`
      : `The open reader makes FerrisDB keep ${exact} versions instead of ${none}. PostgreSQL’s rule keeps ${oldest}, and more after every round.`,
};

export const bloat = defineScenario<BloatWorld, BloatAction, BloatState, BloatEvent>({
  id: 'bloat',
  setupCount: 2,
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
  initial: {
    bytes: perStore(() => 0),
    versions: perStore(() => 0),
    isHeld: false,
    isBehind: false,
  },
  project: (state, { event }) =>
    event.type === 'client.round'
      ? { ...state, bytes: event.bytes, versions: event.versions, isBehind: state.isHeld }
      : { ...state, isHeld: event.type === 'reader.open', isBehind: false },
  prompt: `Each store keeps one version of each of its ${KEYS_WRITTEN} keys. Open a reader, and then keep writing.`,
  opening: 'Three stores start empty and receive the same writes.',
  narrate(passage) {
    const { isHeld } = passage.after;
    const step = passage.stepAt(passage.entries[0], isHeld ? ['exact', 'oldest'] : RULES);
    return [step ?? { caption: `The reader is already ${isHeld ? 'open' : 'closed'}.` }];
  },
  events: EVENTS,
  buttons,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'reader.open'),
});

function buttons({ versions, isHeld }: BloatState): ActionButton<BloatAction>[] {
  const isFull = isHeld && versions.oldest >= KEPT_MAX;
  const isClean = !isHeld && versions.oldest === KEYS_WRITTEN;
  return [
    { action: ROUND, unavailable: isFull ? 'The figure has no room for more.' : undefined },
    { action: { do: isHeld ? 'close' : 'open' }, isSuggested: isClean || undefined },
  ];
}
