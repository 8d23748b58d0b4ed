// The recorded incidents must show what the Bugs page and their captions say. These tests are
// extended because each broken engine is a separate copy that Vite has to transform.

import { describe, expect, test } from 'vitest';
import {
  type Frame,
  type Incident,
  incidentScenario,
} from '../../../../../src/chapters/reference/bugs/incident-scenario.ts';
import {
  deadReplicaReads,
  oneServerDown,
  READS,
  wipedCoordinator,
} from '../../../../../src/chapters/reference/bugs/record-incidents.ts';
import { checkRewind } from '../../../../../src/kit/play/check-scenario.ts';

const TIMEOUT_MS = 250;

const statuses = ({ servers }: Frame) => servers.map(({ status }) => status);
const labels = ({ servers }: Frame) => servers.map(({ label }) => label);
const results = ({ requests }: Frame) => requests.map(({ result }) => result);
const verdicts = ({ requests }: Frame) => requests.map(({ verdict }) => verdict);

/** Steps count from 1. */
const stepOf = ({ steps }: Incident, number: number) => steps[number - 1]!;

describe('a wiped coordinator', () => {
  const incident = wipedCoordinator();
  const last = incident.steps.at(-1)!;

  test('rewinds', () => checkRewind(incidentScenario(incident)));

  test('leaves the committed write on A alone', () => {
    const { broken, fixed } = stepOf(incident, 5);
    expect(results(broken)).toEqual(['committed']);
    expect(labels(broken)).toEqual(['k = new', 'empty', 'k = old']);
    expect(fixed).toEqual(broken);
  });

  test('elects C without the fix, and is rejected with it', () => {
    const { broken, fixed } = stepOf(incident, 6);
    expect(statuses(broken)).toEqual(['down', 'follower', 'leader']);
    expect(statuses(fixed)[1]).toBe('rejected');
    expect(statuses(fixed)).not.toContain('leader');
  });

  test('erases the write from every log without the fix, and the replicas disagree', () => {
    const { broken } = stepOf(incident, 8);
    expect(labels(broken)).toEqual(['k = old', 'k = old', 'k = old']);
    const [, first, repeated] = results(last.broken);
    expect(first).toBe('“old”');
    const staleReads = Number(repeated?.match(/\d+/)?.[0]);
    expect(staleReads).toBeGreaterThan(0);
    expect(staleReads).toBeLessThan(READS);
  });

  test('makes the fixed cluster wait for A, which preserves the write', () => {
    expect(results(last.fixed)).toEqual(['committed', 'unavailable', 'always “new”']);
    expect(labels(last.fixed)).toEqual(['k = new', 'empty', 'k = new']);
  });
});

describe('one server down', () => {
  const incident = oneServerDown();
  const last = incident.steps.at(-1)!;

  test('rewinds', () => checkRewind(incidentScenario(incident)));

  test('the tail keeps a write only while C is down', () => {
    expect(stepOf(incident, 1).broken.tail?.bytes).toBe(0);
    const { broken, fixed } = stepOf(incident, 3);
    expect(broken.tail?.bytes).toBeGreaterThan(0);
    expect(fixed.tail).toEqual(broken.tail);
    expect(statuses(fixed)[2]).toBe('down');
  });

  test('the fixed leader evicts C at half of the limit, and every write commits', () => {
    const { broken, fixed } = stepOf(incident, 4);
    expect(broken.tail!.bytes).toBeGreaterThan(broken.tail!.bytesMax / 2);
    expect(statuses(fixed)[2]).toBe('evicted');
    expect(fixed.tail?.bytes).toBe(0);
    expect(verdicts(last.fixed)).not.toContain('wrong');
  });

  test('without the fix, the last write fails on a full tail although A and B are up', () => {
    const { broken } = last;
    expect(statuses(broken)).toEqual(['leader', 'follower', 'down']);
    expect(broken.tail!.bytes).toBeGreaterThan(broken.tail!.bytesMax);
    expect(results(broken).indexOf('failed')).toBe(broken.requests.length - 1);
  });
});

describe('reads with a dead replica', () => {
  const incident = deadReplicaReads();
  const last = incident.steps.at(-1)!;
  const readsOf = (frame: Frame) => labels(frame).map((label) => Number.parseInt(label, 10));
  /** The timeouts in each batch of reads, computed from its simulated latency. */
  const timeoutsOf = (frame: Frame) => {
    const totalsMs = results(frame).map((result) => Number(result.replace(/\D/g, '')));
    return totalsMs.map((totalMs) => Math.round((totalMs - totalsMs[0]!) / TIMEOUT_MS));
  };

  test('rewinds', () => checkRewind(incidentScenario(incident)));

  test('use all three replicas while all are up', () => {
    expect(readsOf(stepOf(incident, 2).fixed)).not.toContain(0);
  });

  test('wait for a timeout each time they choose C without the fix', () => {
    expect(verdicts(last.broken)).toEqual(['correct', 'wrong', 'wrong', 'wrong']);
    expect(timeoutsOf(last.broken).at(-1)).toBe(readsOf(last.broken)[2]);
  });

  test('wait for a single timeout with the fix', () => {
    expect(timeoutsOf(last.fixed).map(Math.abs)).toEqual([0, 1, 0, 0]);
    expect(verdicts(last.fixed)).not.toContain('wrong');
  });
});
