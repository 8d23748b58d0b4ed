// The Raft lab's controls are not buttons of its scenario.

import type { AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { lessonOf, randomActions } from '../../labs/world-histories.ts';

export default (scenario: AnyScenario) => [
  lessonOf(scenario).actions,
  ...[1, 2, 3, 4, 5, 6].map((seed) => randomActions(scenario, seed, 20)),
];
