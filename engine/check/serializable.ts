// Checks whether a history of transactions is serializable.
//
//     ann   reads ann=on bob=on            writes ann=off
//     bob      reads ann=on bob=on    writes bob=off
//
//     ann --rw--> bob --rw--> ann        not serializable: write skew
//
// 1. Serializable: the history is equivalent to some serial order. Strictly serializable: that
//    order also respects real time, so a transaction follows all that ended before it began.
// 2. A violation comes with a proof: the shortest dependency cycle, the anomaly's name (Adya, 1999;
//    Berenson and others, 1995), and an explanation of each edge.
// 3. The verdict is unknown if the version order is not known and there are too many to try.

import { type Cycle, worstCycle } from './cycles.ts';
import { type Dependency, dependenciesOf, orderOfTime } from './dependencies.ts';
import type { Value } from './history.ts';
import type { Step, TransactionRecord } from './transaction-history.ts';
import { type ImpossibleRead, type Reading, Versions } from './versions.ts';

/** The standard names of isolation anomalies. */
export type AnomalyName =
  | 'dirty write'
  | 'aborted read'
  | 'intermediate read'
  | 'impossible read'
  | 'circular information flow'
  | 'lost update'
  | 'read skew'
  | 'write skew'
  | 'phantom'
  | 'read-only anomaly'
  | 'stale order';

export interface Anomaly {
  readonly name: AnomalyName;
  /** Adya's name for the anomaly, if it has one. */
  readonly code: 'G0' | 'G1a' | 'G1b' | 'G1c' | 'G-single' | 'G2-item' | 'G2' | undefined;
  /** The dependency cycle, which is empty for an invalid read. */
  readonly cycle: readonly Dependency[];
  /** The explanation, with one sentence per edge. */
  readonly reasons: readonly string[];
}

export interface SerializableVerdict {
  readonly verdict: 'strictly serializable' | 'serializable' | 'not serializable' | 'unknown';
  /** The anomaly that rules out a stronger verdict. Undefined if strictly serializable. */
  readonly anomaly: Anomaly | undefined;
}

/** The default limit on the interpretations of a history to try. */
const READINGS_MAX = 5_000;

/**
 * Classifies a history, and reports an anomaly unless it is strictly serializable.
 * @param readingsMax the number of interpretations to try if the version order is unknown
 * @throws FERRIS_INVALID_ARGUMENT if the same value was written to a key twice
 */
export function checkSerializable(
  records: readonly TransactionRecord[],
  readingsMax = READINGS_MAX,
): SerializableVerdict {
  const versions = new Versions(records);
  const wrongRead = versions.impossible[0] ?? ownReadMissed(versions.counting);
  if (wrongRead !== undefined)
    return { verdict: 'not serializable', anomaly: impossibleRead(wrongRead) };
  const time = orderOfTime(versions.counting);
  let best: SerializableVerdict | undefined;
  let tried = 0;
  for (const reading of versions.readings()) {
    const verdict = checkReading(reading, time);
    if (verdict.anomaly === undefined) return verdict;
    if (best === undefined || best.verdict === 'not serializable')
      if (best === undefined || verdict.verdict === 'serializable') best = verdict;
    if (++tried === readingsMax) break;
  }
  const isCertain = versions.isExhaustive && tried < readingsMax;
  const { verdict, anomaly } = best as SerializableVerdict;
  return { verdict: isCertain || verdict === 'serializable' ? verdict : 'unknown', anomaly };
}

function checkReading(reading: Reading, time: readonly Dependency[]): SerializableVerdict {
  const dependencies = dependenciesOf(reading);
  const cycle = worstCycle(dependencies);
  if (cycle !== undefined) return { verdict: 'not serializable', anomaly: anomalyOf(cycle) };
  const late = worstCycle([...dependencies, ...time]);
  if (late === undefined) return { verdict: 'strictly serializable', anomaly: undefined };
  const anomaly = { ...anomalyOf(late), name: 'stale order', code: undefined } as const;
  return { verdict: 'serializable', anomaly };
}

function anomalyOf({ kind, edges }: Cycle): Anomaly {
  const found = { cycle: edges, reasons: edges.map(describeEdge) };
  if (kind === 'G0') return { name: 'dirty write', code: kind, ...found };
  if (kind === 'G1c') return { name: 'circular information flow', code: kind, ...found };
  if (kind === 'G-single') {
    const keys = new Set(edges.map(({ version }) => version?.key));
    const isWrittenOver = edges.every((edge) => edge.kind !== 'wr');
    const name = keys.size === 1 && isWrittenOver ? 'lost update' : 'read skew';
    return { name, code: kind, ...found };
  }
  const isPhantom = edges.some((edge) => edge.kind === 'rw' && edge.isRange);
  if (isPhantom) return { name: 'phantom', code: 'G2', ...found };
  const name = edges.some(beginsAtReader) ? 'read-only anomaly' : 'write skew';
  return { name, code: 'G2-item', ...found };
}

/** True for two consecutive rw edges, the first of which leaves a read-only transaction. */
function beginsAtReader({ kind, from }: Dependency, i: number, cycle: readonly Dependency[]) {
  const next = cycle[(i + 1) % cycle.length];
  return kind === 'rw' && next?.kind === 'rw' && !from.steps.some(isWrite);
}

const isWrite = ({ do: what }: Step): boolean => what === 'write' || what === 'append';

/** Describes one edge in a sentence. */
function describeEdge({ kind, from, to, version, next, isRange }: Dependency): string {
  const what = version && `${version.key} = ${show(version.value)}`;
  if (kind === 'rt') return `${from.client} finished before ${to.client} began`;
  if (kind === 'wr') return `${to.client} read ${what}, which ${from.client} had written`;
  const over = next?.value === null ? 'deleted it' : `wrote ${next?.key} = ${show(next?.value)}`;
  if (kind === 'ww') return `${to.client} ${over} over ${from.client}'s ${show(version?.value)}`;
  const seen = isRange && version?.value === null ? `no ${version.key} in its range` : what;
  return `${from.client} saw ${seen}, and ${to.client} ${over}`;
}

function show(value: Value | undefined): string {
  return value ?? 'nothing';
}

function impossibleRead({ reader, key, value, writer }: ImpossibleRead): Anomaly {
  const read = `${reader.client} read ${key} = ${show(value)}`;
  const anomaly = { cycle: [] as readonly Dependency[] };
  if (writer === undefined || writer === reader)
    return {
      ...anomaly,
      name: 'impossible read',
      code: undefined,
      reasons: [
        `${read}, which ${writer === reader ? 'it had already overwritten' : 'no transaction wrote'}`,
      ],
    };
  if (writer.outcome === 'failed') {
    const reasons = [`${read}, which ${writer.client} wrote but never committed`];
    return { ...anomaly, name: 'aborted read', code: 'G1a', reasons };
  }
  const reasons = [`${read}, which ${writer.client} overwrote before committing`];
  return { ...anomaly, name: 'intermediate read', code: 'G1b', reasons };
}

/** Finds a transaction that did not see its own write. */
function ownReadMissed(records: Iterable<TransactionRecord>): ImpossibleRead | undefined {
  for (const reader of records) {
    const own = new Map<string, Value>();
    for (const step of reader.steps)
      if (step.do === 'write' || step.do === 'append') own.set(step.key, step.value);
      else
        for (const [key, value] of valuesIn(step, own))
          if (own.has(key) && own.get(key) !== value) return { reader, key, value, writer: reader };
  }
  return undefined;
}

/** Returns the values that a read step observed. A scan is limited to the keys in `own`. */
function valuesIn(step: Step, own: ReadonlyMap<string, Value>): [key: string, value: Value][] {
  if (step.do === 'read') return [[step.key, step.value]];
  if (step.do === 'read list') return [[step.key, step.values.at(-1) ?? null]];
  if (step.do !== 'scan') return [];
  const found = new Map(step.found);
  const { from, to } = step;
  const inside = [...own.keys()].filter((key) => key >= from && (to === null || key < to));
  return inside.map((key) => [key, found.get(key) ?? null]);
}
