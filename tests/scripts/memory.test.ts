import { expect, onTestFinished, test, vi } from 'vitest';
import { heapOptions, memoryPlan } from '../../scripts/memory.ts';

test.each([
  [1, 16, { isShort: true, workers: 1 }],
  [4, 2, { isShort: true, workers: 1 }],
  [4, 16, { isShort: true, workers: 1 }],
  [6, 16, { isShort: true, workers: 4 }],
  [8, 16, { isShort: false, workers: 6, workersBesideBuild: 2 }],
  [24, 1, { isShort: false, workers: 1, workersBesideBuild: 1 }],
  [24, 8, { isShort: false, workers: 8, workersBesideBuild: 8 }],
])('the plan for %i GiB and %i cores', (gib, cores, plan) => {
  expect(memoryPlan(gib * 1024, cores)).toMatchObject(plan);
});

test('a container’s limit bounds the workers and the heaps', () => {
  const limit = vi.spyOn(process, 'constrainedMemory').mockReturnValue(4 * 2 ** 30);
  onTestFinished(() => limit.mockRestore());
  expect(memoryPlan()).toMatchObject({ isShort: true, workers: 1 });
  expect(heapOptions(64).join()).toContain('--max-old-space-size');

  const plans = [0, 2 ** 64].map((none) => limit.mockReturnValue(none) && memoryPlan());
  expect(plans[0]).toEqual(plans[1]);
});
