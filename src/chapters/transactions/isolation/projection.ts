// The state of a schedule: the results of the steps so far, and the verdicts at the end.

import type { Recorded, SerializableVerdict } from '../../../kit/engine.ts';
import { capitalize } from '../../../kit/text/format.ts';
import { EXAMPLES, type Finding } from './examples.ts';
import { placed } from './schedule.ts';
import type { End, IsolationAction, IsolationEvent } from './world.ts';

export interface IsolationState {
  readonly plan: IsolationAction;
  /** The result of each step, in execution order. */
  readonly results: readonly string[];
  /** Keyed by client index. */
  readonly ends: Readonly<Record<number, End>>;
  readonly finding: Finding | undefined;
  readonly verdict: SerializableVerdict | undefined;
}

const endLabel = (end: End) => (end === 'refused' ? 'aborted' : end);
const withCapitalNames = (text: string) => text.replace(/\b(?:ann|bob|cy)\b/g, capitalize);

export function begun(plan: IsolationAction): IsolationState {
  return { plan, results: [], ends: {}, finding: undefined, verdict: undefined };
}

export function project(
  state: IsolationState,
  { event }: Recorded<IsolationEvent>,
): IsolationState {
  switch (event.type) {
    case 'schedule.begin':
      return begun(event.plan);
    case 'client.step':
      return { ...state, results: [...state.results, event.result] };
    case 'client.end': {
      const ends = { ...state.ends, [event.at.client]: event.end };
      return { ...state, results: [...state.results, endLabel(event.end)], ends };
    }
    case 'rule.check':
      return { ...state, finding: { holds: event.holds, found: withCapitalNames(event.found) } };
    case 'check.verdict':
      return { ...state, verdict: event.verdict };
    default:
      return state;
  }
}

interface Doctor {
  readonly name: string;
  /** The doctor's departure has been written but not yet committed. */
  readonly isLeaving: boolean;
  /** The doctor's departure has been committed. */
  readonly isHome: boolean;
}

/** Returns the keys that a client's commit checked, if both doctors tried to leave. */
export function checkedKeys(
  { plan, results }: IsolationState,
  client: number,
): string[] | undefined {
  const leaving = results.filter((one) => one.endsWith('at home'));
  if (leaving.length < 2 || results.length < plan.order.length) return undefined;
  const keys = EXAMPLES['Write skew'].clients.map(({ name }) => name);
  const own = keys.slice(client, client + 1);
  return { 'read committed': [], snapshot: own, serializable: keys }[plan.isolation];
}

export function doctorsOf({ plan, results, ends }: IsolationState): Doctor[] {
  const steps = placed(plan.order);
  return EXAMPLES['Write skew'].clients.map(({ name }, client) => {
    const hasWritten = results.some(
      (one, i) => steps[i]?.client === client && one.endsWith('at home'),
    );
    const end = ends[client];
    return {
      name: capitalize(name),
      isLeaving: hasWritten && end === undefined,
      isHome: hasWritten && end === 'committed',
    };
  });
}

interface Booking {
  readonly key: string;
  readonly name: string;
  readonly status: End | 'pending';
}

/** Returns the phantom example's bookings, and the result of each scan that has run. */
export function calendarOf({ plan, results, ends }: IsolationState) {
  const { initial, clients } = EXAMPLES.Phantom;
  const steps = placed(plan.order);
  const scans: { client: number; name: string; found: string }[] = [];
  const bookings = Object.entries(initial).map(
    ([key, name]): Booking => ({ key, name, status: 'committed' }),
  );
  for (const [client, { name }] of clients.entries()) {
    const [found, write] = results.filter((_, i) => steps[i]?.client === client);
    const key = write?.match(/^(.+) = /)?.[1];
    if (found) scans.push({ client, name, found });
    if (key) bookings.push({ key, name, status: ends[client] ?? 'pending' });
  }
  return { scans, bookings };
}
