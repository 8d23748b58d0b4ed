// Tests which parts a command line selects, and how a recorded part replaces an earlier one.

import { expect, test } from 'vitest';
import { parseOptions } from '../../bench/options.ts';
import { withSuite } from '../../bench/results.ts';
import { suiteKey } from '../../src/labs/benchmarks/results.ts';
import { suite, workload } from './samples.ts';

const parse = (line: string) => parseOptions(line.split(' '));

test('--record includes the long run and the simulator, unless --only selects other parts', () => {
  expect(parse('--record')).toMatchObject({ long: true, parts: expect.arrayContaining(['sim']) });
  expect(parse('--record --only node,browser')).toMatchObject({
    long: false,
    parts: ['node', 'page', 'worker'],
  });
});

test('--workloads runs a workload that the suite omits by default', () => {
  const { plans } = parse('--only page --workloads fillseq');
  expect(plans.map(({ workloads }) => workloads.map(({ name }) => name))).toEqual([['fillseq']]);
});

test('the main results get more rounds, unless an option sets the number', () => {
  expect(parse('--only node').plans[0]?.rounds).toEqual({ fillsync: 25, readseq: 25 });
  for (const line of ['--rounds 2', '--quick'])
    expect(parse(line).plans[0]?.rounds).toBeUndefined();
});

test('an unknown part is rejected', () => {
  expect(() => parse('--only nodes')).toThrow('unknown part nodes');
});

test('a suite replaces only the result for the same environment and size', () => {
  const fresh = suite('node', 10, workload('seek', { ferrisdb: [1] }));
  const suites = withSuite([suite('node', 100), suite('node', 10), suite('page', 10)], fresh);
  expect(suites.map(suiteKey)).toEqual(['page 10', 'node 10', 'node 100']);
  expect(suites[1]).toBe(fresh);
});

test('by default everything runs except the long run', () => {
  const options = parseOptions([]);
  expect(options.parts).toEqual(['node', 'page', 'worker', 'micro', 'bundle', 'sim']);
  expect(options.plans.map(({ sizes }) => sizes.records)).toEqual([
    100_000, 1_000_000, 20_000, 200_000, 20_000, 200_000,
  ]);
  expect(options.long).toBe(false);
  expect(options.out).toMatch(/latest\.json$/);
});

test('--long selects only the long run; --record writes everything to the site’s results file', () => {
  expect(parseOptions(['--long'])).toMatchObject({
    long: true,
    plans: [],
    parts: ['node', 'page', 'worker'],
  });
  const record = parseOptions(['--record']);
  expect(record.long).toBe(true);
  expect(record.plans).toHaveLength(6);
  expect(record.out).toMatch(/recorded\.json$/);
});

test('--quick is one round of the smaller sizes; --workloads leaves the rest out', () => {
  const quick = parseOptions(['--quick', '--only', 'node']);
  expect(quick.rounds).toBe(1);
  expect(quick.plans.map(({ sizes }) => sizes.records)).toEqual([100_000]);
  const some = parseOptions(['--workloads', 'readseq,fillsync']);
  expect(some.plans.map(({ workloads }) => workloads.map(({ name }) => name))).toEqual([
    ['fillsync', 'readseq'],
    ['readseq'],
    ['fillsync', 'readseq'],
    ['fillsync', 'readseq'],
  ]);
  expect(some.parts).toEqual(['node', 'page', 'worker']);
});

test('--records makes one plan of each suite, of that size', () => {
  const { plans } = parseOptions(['--records', '2000', '--only', 'browser']);
  expect(plans).toHaveLength(2);
  expect(plans[0]?.sizes).toMatchObject({ records: 2000, gets: 2000, seeks: 500 });
});

test('invalid options are rejected', () => {
  expect(() => parseOptions(['--workloads', 'fillsideways'])).toThrow('unknown workload');
  expect(() => parseOptions(['--rounds', 'many'])).toThrow('--rounds must be a positive integer');
  expect(() => parseOptions(['--fast'])).toThrow();
});
