// A sequential model: the behavior of an object when operations run one at a time.
//
// A history is linearizable if its concurrent operations return what the model would return in some
// sequential order. Models are pure: each step returns a new state.

import type { Call, Result, Value } from './history.ts';

/** The sequential specification of an object. `State` is immutable plain data. */
export interface Model<State, Call, Result> {
  readonly initial: State;
  /** The state after a call. */
  apply(state: State, call: Call): State;
  /** Returns the result of the call in this state. */
  answer(state: State, call: Call): Result;
  /** Reports whether the model's result matches the observed one. */
  agree(expected: Result, given: Result): boolean;
  /** True if a call with this result leaves every state unchanged. */
  isRead(call: Call, given: Result): boolean;
  equal(a: State, b: State): boolean;
  /** Returns a string that is equal for two states if and only if the states are equal. */
  nameOf(state: State): string;
}

/** One key of a key-value store: an initially empty register with compareAndSet. */
export const REGISTER: Model<Value, Call, Result> = {
  initial: null,
  apply(value, call) {
    if (call.kind === 'get') return value;
    if (call.kind === 'delete') return null;
    return call.kind === 'put' || call.expected === value ? call.value : value;
  },
  answer(value, call) {
    if (call.kind === 'get') return value;
    return call.kind === 'compareAndSet' ? call.expected === value : undefined;
  },
  agree: (expected, given) => expected === given,
  isRead: ({ kind }, given) => kind === 'get' || (kind === 'compareAndSet' && given === false),
  equal: (a, b) => a === b,
  nameOf: (value) => (value === null ? '' : `=${value}`),
};
