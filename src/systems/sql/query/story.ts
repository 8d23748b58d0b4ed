// The narration of a query. Playback describes the first order and then runs the others under one
// phrase, whereas Step also describes the plan, and visits each order.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import type { QueryState } from './projection.ts';
import { customerOf, type QueryName, TABLES } from './queries.ts';
import type { QueryEvent, RunAction } from './world.ts';

type QueryPassage = Passage<RunAction, QueryState, QueryEvent>;

/** An order, and the states before it was read and after the operators have handled it. */
interface Journey {
  readonly id: number;
  readonly customerId: number;
  readonly name: string;
  readonly total: number;
  readonly before: QueryState;
  readonly after: QueryState;
}

interface Story {
  readonly plan: string;
  /** Describes how a join loads the customers. */
  readonly build?: string;
  row(journey: Journey): string;
  /** Describes all orders after the first. */
  readonly rest: string;
  /** Describes what an operator returns once the scan has ended. */
  readonly output?: string;
  /** The phrases under which the first order and then the others move. */
  readonly phrases: readonly [first: string, rest: string];
  result(state: QueryState): string;
  /** The parts that the result is about. */
  readonly focus: readonly string[];
  /** The event whose code explains what happens to a row. */
  readonly code: QueryEvent['type'];
}

const ORDER_COUNT = TABLES.orders.rows.length;
const CUSTOMER_COUNT = TABLES.customers.rows.length;
/** The time in which the first order or the output moves, and the time for all other orders. */
const [FIRST_MS, REST_MS] = [2500, 5500];

const filter: Story = {
  plan: 'This plan has a scan of the table, and a filter.',
  row: ({ id, total, after }) =>
    after.verdicts.at(-1)
      ? `Order ${id} has a total of ${total}, so the filter passes it on. It reaches the result before the next order is read.`
      : `Order ${id} has a total of ${total}, so the filter discards it.`,
  rest: 'The filter passes on or discards each of the other orders as it arrives, and keeps none.',
  phrases: ['One order passes through the whole plan', 'The filter tests each order on arrival'],
  result: ({ reads, result }) =>
    `The query read all ${reads.orders.length} orders and returned ${result.length}, but no operator had to hold a row.`,
  focus: ['orders', 'result'],
  code: 'query.filter',
};

const sort: Story = {
  plan: 'This plan has a scan of the table, and a sort.',
  row({ id, before, after }) {
    const count = after.sorted.length;
    if (count === 1)
      return `The sort holds order ${id}. It can return nothing yet, because an unread order could be larger.`;
    if (count > before.sorted.length)
      return `The sort holds order ${id} too, and has ${count} rows.`;
    return count < before.sorted.length
      ? `Order ${id} fills the sort’s ${before.sorted.length + 1} places, so the sort drops the smaller half, and keeps ${count} rows.`
      : `The sort already holds enough orders that are larger than order ${id}, so it drops that order.`;
  },
  rest: 'The sort holds each of the other orders too, and the result stays empty.',
  phrases: ['The first order enters the sort', 'The sort collects the other orders'],
  output: 'The scan has ended, so the sort can put its rows in order and return them.',
  result: ({ heldMax }) =>
    `The sort held all ${heldMax} orders in memory before it could return the first, because any unread order could be the largest.`,
  focus: ['memory'],
  code: 'query.sort',
};

const group: Story = {
  plan: 'This plan has a scan of the table, and an aggregation.',
  row: ({ id, customerId, total, after }) =>
    currentTerms(after).length === 1
      ? `Order ${id} is the first of customer ${customerId}, so that customer’s sum starts at ${total}.`
      : `Order ${id} adds ${total} to the sum of customer ${customerId}. The row itself is not kept.`,
  rest: 'Each of the other orders starts a sum or is added to one, and is then dropped.',
  phrases: ['The first order starts a sum', 'Each order goes to its customer’s sum'],
  output: 'The scan has ended, so the sums are complete, and the aggregation returns them.',
  result: ({ reads, heldMax }) =>
    `The query read ${reads.orders.length} orders, but held only ${heldMax} sums, one for each group.`,
  focus: ['memory'],
  code: 'query.group',
};

const join = { focus: ['pairs'], code: 'query.pair' } as const;

const totals: Story = {
  ...group,
  plan: 'This plan joins the tables, and then sums the orders’ totals by name.',
  row: ({ id, name, total }) =>
    `The join finds ${name} for order ${id}, and the order’s total, ${total}, is added to ${name}’s sum.`,
  rest: 'The join repeats a customer for each order, but every joined row has a different order’s total.',
  phrases: ['The first order joins its customer', 'Each joined row adds to a sum'],
  result: () => 'These sums are correct, because each order occurs in only one joined row.',
  focus: ['memory', 'result'],
};

const STORIES: Record<QueryName, Story> = {
  filter,
  limit: {
    ...filter,
    plan: 'This plan has three operators: a scan, a filter and a limit.',
    rest: 'The scan continues only until the limit has counted its 2 rows.',
    phrases: [filter.phrases[0], 'The limit counts the orders that pass'],
    result: ({ reads }) =>
      `The limit had its 2 rows after ${reads.orders.length} orders, and stopped the scan. The other ${ORDER_COUNT - reads.orders.length} were never read.`,
    focus: ['limit', 'unread'],
  },
  sort,
  top: {
    ...sort,
    plan: 'This plan has a sort between the scan and the limit.',
    rest: 'The largest order could be the last, so the sort reads them all. It keeps only the largest so far.',
    phrases: [sort.phrases[0], 'The sort keeps the largest so far'],
    output: 'Only now that the scan has ended can the sort pass its 2 largest orders to the limit.',
    result: ({ reads, heldMax }) =>
      `The largest order could be the last, so the query read all ${reads.orders.length} orders. The limit made only the sort cheaper: it held at most ${heldMax} rows.`,
    focus: ['orders', 'memory'],
  },
  group,
  loop: {
    ...join,
    plan: 'A nested loop finds each order’s customer by trying every customer.',
    build: `Before it tries any pair, the join reads all ${CUSTOMER_COUNT} customers into a list in memory.`,
    row: ({ id, customerId, name }) =>
      `The loop compares order ${id} with all ${CUSTOMER_COUNT} customers. Only ${name} has the ID ${customerId}.`,
    rest: 'The loop goes through the whole list again for each of the other orders.',
    phrases: ['The first order tries every customer', 'Each order tries the whole list again'],
    result: ({ pairs, result }) =>
      `The nested loop tried all ${pairs.length} pairs, ${ORDER_COUNT} orders times ${CUSTOMER_COUNT} customers, to find ${result.length} matches.`,
  },
  hash: {
    ...join,
    plan: 'A hash join finds each order’s customer in a hash table.',
    build: `Before it tries any pair, the join reads all ${CUSTOMER_COUNT} customers into a hash table, with their IDs as keys.`,
    row: ({ id, customerId, name }) =>
      `Order ${id} needs customer ${customerId}. The hash of that key says where ${name} is, so the join tries no other customer.`,
    rest: 'Each of the other orders also goes directly to its customer’s key.',
    phrases: ['A hash locates the first order’s customer', 'Each order hashes its customer’s ID'],
    result: ({ pairs, reads }) =>
      `The hash join tried only ${pairs.length} of the ${ORDER_COUNT * CUSTOMER_COUNT} pairs. In exchange, it computed ${reads.orders.length + reads.customers.length} hashes, and it can find only equal keys.`,
  },
  lookup: {
    ...join,
    plan: 'A lookup join finds each order’s customer in the table itself, which is sorted by ID.',
    row: ({ id, customerId, name }) =>
      `Order ${id} needs customer ${customerId}, so the join reads only ${name}’s row, by its primary key.`,
    rest: 'The join looks up the customer of each of the other orders in the same way.',
    phrases: ['The first order looks up its customer', 'Each order searches the table by key'],
    result: ({ pairs, reads }) =>
      `The lookup join tried ${pairs.length} pairs, and held nothing. But it searched the table ${reads.customers.length} times, where a hash join scans it once.`,
  },
  totals,
  credits: {
    ...totals,
    plan: 'This plan joins the tables, and then sums the customers’ credit by name.',
    row({ id, name, after }) {
      const [credit, ...repeats] = currentTerms(after);
      return repeats.length === 0
        ? `The join finds ${name} for order ${id}, and ${name}’s sum starts with the credit, ${credit}.`
        : `The join repeats ${name}’s row for order ${id}, so the same credit of ${credit} is added again.`;
    },
    rest: 'The join repeats a customer’s row for each order, so the same credit is added again each time.',
    result({ groups, result }) {
      const { key, sum, terms } = groups.find(({ key }) => key === result[0]?.[0])!;
      return `${key}’s credit is ${terms[0]}, but the query reports ${sum}, because the join repeated ${key}’s row for each of ${terms.length} orders.`;
    },
    focus: ['customers-1', 'joined-Ann', 'result-0'],
  },
};

function currentTerms({ groups, currentGroup }: QueryState): readonly number[] {
  return groups.find(({ key }) => key === currentGroup)?.terms ?? [];
}

export function narrate(passage: QueryPassage): StepDrafts {
  const story = STORIES[passage.action.query];
  const [built, drained] = [passage.all('query.build').at(-1), passage.find('query.drained')];
  const plan = passage.find('query.plan');
  const [first, ...others] = rowSteps(passage, story);
  const last = others.pop()!;
  const kinds = passage.after.operators.map(({ kind }) => kind);
  const legs = passage.entries.filter(isLeg);
  return [
    { name: 'Plan', caption: story.plan, at: plan, focus: kinds, isDetail: true },
    built && {
      name: 'Customers',
      phrase: 'The join loads the customers into memory',
      caption: story.build!,
      at: built,
      legs,
      focus: 'memory',
    },
    { ...first!, phrase: story.phrases[0], motionMs: FIRST_MS },
    ...others.map((step) => ({ ...step, isDetail: true })),
    {
      ...last,
      name: 'Other orders',
      phrase: story.phrases[1],
      caption: story.rest,
      legs,
      focus: kinds,
      motionMs: REST_MS,
    },
    story.output !== undefined && {
      name: 'Output',
      phrase: 'After the scan, the rows are returned',
      caption: story.output,
      from: drained,
      at: passage.end - 1,
      legs,
      motionMs: FIRST_MS,
      focus: 'result',
      code: { name: 'query.output', at: passage.find('query.result') },
    },
    {
      name: 'Result',
      caption: story.result(passage.after),
      focus: story.focus,
      code: (!drained && passage.find('query.stop')) || 'summary',
    },
  ];
}

/** An event that only leads to a row's next move is drawn together with that move. */
function isLeg({ event }: Recorded<QueryEvent>): boolean {
  if (event.type === 'query.filter') return !event.passes;
  if (event.type === 'query.pair') return !event.isMatch;
  return !['query.plan', 'query.read', 'query.drained'].includes(event.type);
}

/** Returns a step for each order that the scan reads. */
function rowSteps(passage: QueryPassage, story: Story): StepDraft[] {
  const reads = passage.all('query.read').filter(({ event }) => event.table === 'orders');
  const end = passage.find('query.drained')?.index ?? passage.end - 1;
  return reads.map((read, position) => {
    const at = reads[position + 1]?.index ?? end;
    const [id, customerId, total] = TABLES.orders.rows.find(([id]) => id === read.event.id)!;
    const own = passage.slice(read.index, at);
    const { before, after } = own;
    const name = customerOf(customerId)[1];
    return {
      name: `Order ${id}`,
      caption: story.row({ id, customerId, name, total, before, after }),
      at,
      legs: own.entries.filter(isLeg),
      focus: `orders-${id}`,
      code: own.find(story.code, ({ event }) => event.type !== 'query.pair' || event.isMatch),
    };
  });
}

export const QUERY_EVENTS: Descriptions<QueryEvent> = {
  'query.plan': () => 'The planner turns the query into a chain of operators.',
  'query.read': ({ table, id }) => `The query reads row ${id} of ${table}.`,
  'query.drained': () => 'The scan finds no more orders.',
  'query.pass': ({ to }) => `The ${to === 0 ? 'first' : 'second'} operator receives a row.`,
  'query.filter': ({ passes }) => `The filter ${passes ? 'passes on' : 'discards'} the row.`,
  'query.stop': () => 'The limit needs no more rows.',
  'query.sort': ({ rows }) => `The sort holds ${plural(rows.length, 'row')}.`,
  'query.group': ({ groups }) => `The aggregation holds ${plural(groups.length, 'sum')}.`,
  'query.build': ({ buckets }) => `The join holds ${plural(buckets.flat().length, 'customer')}.`,
  'query.pair': ({ customer, isMatch }) =>
    `The order ${isMatch ? 'matches' : 'does not match'} customer ${customer}.`,
  'query.result': ({ row }) => `The query returns the row (${row.join(', ')}).`,
  'query.end': () => 'The query has finished.',
};
