// The code that the steps of the opening figure are about.

import { type Breakpoints, plain } from '../../../kit/play/breakpoint.ts';

const RUN = { path: 'engine/check/search.ts', symbol: 'Search.run', isNext: true };

/** Names the operation with an index, as the drawing does. */
const NAME = `(at) => {
  const { call, result } = this.#interval(at);
  return call.kind === 'put' ? 'put ' + call.value : 'get → ' + (result ?? 'nothing');
}`;

export default {
  // The first search is of the whole history. Later searches reduce it to the contradiction.
  order: {
    ...RUN,
    note: 'In this order of the clients’ operations, each read returns the latest write.',
    values: [
      plain('order', `this.#order().map(${NAME})`),
      plain('operations left over', 'this.#completedLeft'),
    ],
  },
  none: {
    ...RUN,
    note: 'The checker tries orders instead of instants, and every order leaves a read that does not fit.',
    values: [
      plain('longest order', `this.#longest[0].order.map(${NAME})`),
      plain('stuck at', `this.#longest[0].stuck.map(${NAME})`),
    ],
  },
  edit: 'No code runs. The history is the input of the checker.',
} satisfies Breakpoints;
