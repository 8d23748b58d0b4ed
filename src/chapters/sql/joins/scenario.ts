// Scenario: the round trips of a loop, a join and a batch that load the same page.

import { oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { type Passage, type StepDrafts, unnamed } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { msText } from '../../../kit/text/time.ts';
import { METHOD_NAMES, type MethodName, ORDER_COUNT } from './methods.ts';
import { elapsedTicks, INITIAL, type PageState, project, tripCount } from './projection.ts';
import { type LoadAction, type PageEvent, PageWorld } from './world.ts';

/** A single round trip plays at the same speed for every method, and the loop has to look slow. */
const [TRIP_MS, LOOP_MS] = [2000, 6000];

export const load = (method: MethodName): LoadAction => ({ do: 'load', method });

/** Shortens a long list of IDs. */
export const abbreviate = (query: string): string => query.replace(/((?:\d+, ){4})[\d, ]+/, '$1…');

export const roundTrips = defineScenario<PageWorld, LoadAction, PageState, PageEvent>({
  id: 'page-load',
  actions: {
    load: { label: ({ method }) => `Use a ${method}`, fields: { method: oneOf(METHOD_NAMES) } },
  },
  create: (context) => new PageWorld(context),
  isInVirtualTime: true,
  initial: INITIAL,
  project,
  buttons: ({ traffic }) =>
    METHOD_NAMES.map((method) => ({ action: load(method), isSuggested: !traffic[method].isDone })),
  opening: `The page is empty, and needs ${ORDER_COUNT} orders with their customers’ names. Load it with a loop first.`,
  narrate,
  events: {
    'page.begin': ({ method }) => `The application starts to load the page with a ${method}.`,
    'page.request': ({ query }) => sentence`The application sends ${code(abbreviate(query))}.`,
    'page.result': ({ rowCount }) =>
      `The server runs the query, and sends ${plural(rowCount, 'row')}.`,
    'page.response': ({ page }) =>
      `The response arrives. The page has ${page.orderCount} orders and ${plural(page.nameCount, 'name')}.`,
  },
});

function narrate(passage: Passage<LoadAction, PageState, PageEvent>): StepDrafts {
  const { method } = passage.action;
  const [first, second] = passage.all('page.response');
  const trip = { motionMs: TRIP_MS, focus: ['query', 'message'] };
  const listing = {
    ...trip,
    name: 'Orders',
    phrase: `One round trip fetches ${ORDER_COUNT} orders`,
    caption: `The first query asks for the ${ORDER_COUNT} orders. Its request and response make one round trip.`,
    at: first,
    code: 'list',
  };
  const steps: Record<MethodName, StepDrafts> = {
    loop: [
      listing,
      {
        ...trip,
        name: 'First name',
        phrase: 'Another round trip fetches one name',
        caption:
          'The orders have no names, so the loop asks for the first order’s customer, and waits again.',
        at: second,
        focus: 'first-line',
        code: { name: 'loop', at: passage.all('page.result')[1] },
      },
      {
        name: 'Other names',
        phrase: 'Each name takes its own round trip',
        caption: `The loop repeats that for the other ${ORDER_COUNT - 1} orders, one round trip after another.`,
        at: passage.end,
        motionMs: LOOP_MS,
        focus: 'loop',
        code: 'loop',
      },
    ],
    join: [
      {
        ...trip,
        name: 'Query',
        phrase: 'One query asks for orders and names',
        caption: 'The join asks for the orders and their names in one query.',
        at: first,
        code: 'fetch',
      },
    ],
    // Names would tell the reader how many round trips to predict.
    batch: unnamed([
      listing,
      {
        ...trip,
        phrase: 'The next query asks for every name',
        caption: 'The second query asks for all of their customers at once.',
        at: second,
        code: 'batch',
      },
    ]),
  };
  return [
    ...steps[method],
    { name: 'Time', caption: resultText(passage.after), focus: `${method}-total`, code: 'summary' },
  ];
}

function resultText({ method, traffic }: PageState): string {
  const { loop, join, [method]: own } = traffic;
  const trips = plural(tripCount(own), 'round trip');
  const time = msText(elapsedTicks(own));
  const subject = method === 'loop' ? 'With a query for each name, the loop' : `The ${method}`;
  if (method !== 'loop' && loop.isDone)
    return `${subject} loads the same page in ${trips} instead of ${tripCount(loop)}, and in ${time} instead of ${msText(elapsedTicks(loop))}.`;
  const other = method === 'loop' ? !join.isDone && 'join' : 'loop';
  const hint = other ? ` Now load the same page with a ${other}.` : '';
  return `${subject} took ${trips}, and the page waited for ${time}.${hint}`;
}
