// Scenario: a PostgreSQL sequence skips the IDs of rolled-back inserts, and knows nothing about
// imported ones. It is a model, which tests/advice/postgres-symptoms compares with PostgreSQL.

import { type Context, defineScenario } from '../../../kit/play/scenario.ts';

/** The largest ID that the figure draws. */
export const ID_MAX = 12;
const IMPORTED_ROWS = 4;

export interface SequenceAction {
  readonly do: 'insert' | 'rollback' | 'import' | 'setval';
}

export interface SequenceState {
  /** The IDs of the table's rows. */
  readonly ids: readonly number[];
  /** The value that the sequence returns next. */
  readonly next: number;
  /** The ID with which the last statement failed, if it did. */
  readonly duplicate: number | undefined;
}

interface SequenceEvent extends SequenceState {
  readonly type: 'sequence.statement';
  readonly action: SequenceAction['do'];
}

const INITIAL: SequenceState = { ids: [1, 2], next: 3, duplicate: undefined };

function stateAfter({ ids, next }: SequenceState, action: SequenceAction['do']): SequenceState {
  const highest = Math.max(...ids);
  if (action === 'setval') return { ids, next: Math.max(next, highest + 1), duplicate: undefined };
  if (action === 'import') {
    const imported = Array.from({ length: IMPORTED_ROWS }, (_, i) => highest + 1 + i);
    return { ids: [...ids, ...imported], next, duplicate: undefined };
  }
  if (ids.includes(next)) return { ids, next: next + 1, duplicate: next };
  return { ids: action === 'insert' ? [...ids, next] : ids, next: next + 1, duplicate: undefined };
}

function fits({ ids, next }: SequenceState): boolean {
  return Math.max(...ids, next) <= ID_MAX;
}

class Orders {
  readonly #trace: (event: SequenceEvent) => void;
  #state = INITIAL;

  constructor({ trace }: Context<SequenceEvent>) {
    this.#trace = trace;
  }

  apply({ do: action }: SequenceAction): void {
    const state = stateAfter(this.#state, action);
    if (!fits(state)) return;
    this.#state = state;
    this.#trace({ type: 'sequence.statement', action, ...state });
  }
}

function sentenceOf({ action, ids, next, duplicate }: SequenceEvent): string {
  if (duplicate !== undefined)
    return `The sequence returns ${duplicate}, but an imported row has that ID, so the insert fails with “duplicate key value”.`;
  const last = ids.at(-1) as number;
  return {
    insert: `The sequence returns ${next - 1}, and the new row gets that ID.`,
    rollback: `The insert is rolled back, but the sequence is not, so it skips ID ${next - 1}.`,
    import: `The imported rows bring their own IDs, ${last - IMPORTED_ROWS + 1} to ${last}, so the sequence stays at ${next}.`,
    setval: `The sequence is now past the table’s highest ID. The next row gets ${next}.`,
  }[action];
}

function partsOf({ action, ids, next }: SequenceEvent): string[] {
  if (action === 'setval') return ['next'];
  return (action === 'import' ? ids.slice(-IMPORTED_ROWS) : [next - 1]).map((id) => `id-${id}`);
}

const ACTIONS = {
  import: `Import ${IMPORTED_ROWS} rows`,
  insert: 'Insert a row',
  rollback: 'Insert and roll back',
  setval: 'Run setval',
};

function suggestedIn({ ids, next, duplicate }: SequenceState): SequenceAction['do'] {
  if (duplicate !== undefined) return 'setval';
  return next > INITIAL.next || ids.length > INITIAL.ids.length ? 'insert' : 'import';
}

export const sequence = defineScenario<Orders, SequenceAction, SequenceState, SequenceEvent>({
  id: 'sequence',
  actions: ACTIONS,
  create: (context) => new Orders(context),
  initial: INITIAL,
  project: (_, { event: { ids, next, duplicate } }) => ({ ids, next, duplicate }),
  opening: 'The table has two rows. Import some with their own IDs, and then insert another.',
  events: { 'sequence.statement': sentenceOf },
  narrate: ({ entries }) =>
    entries.map((at) => ({ at, caption: sentenceOf(at.event), focus: partsOf(at.event) })),
  buttons: (state) =>
    (Object.keys(ACTIONS) as SequenceAction['do'][]).map((name) => ({
      action: { do: name },
      isSuggested: name === suggestedIn(state),
      unavailable: fits(stateAfter(state, name))
        ? undefined
        : `The figure has room for ${ID_MAX} IDs. Start over to try something else.`,
    })),
});
