import { expect, test } from 'vitest';
import { TICKS_PER_MS } from '../../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import { FIRST_STORAGE } from '../../../../engine/sim/database/database-world.ts';
import { describeEvent } from '../../../../src/kit/events/describe.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import type { DatabaseAction } from '../../../../src/systems/database/actions.ts';
import { databaseScenario } from '../../../../src/systems/database/scenario.ts';
import { eventCaptions } from '../../chapters/sentences.ts';
import { opened } from '../../systems/database/opened.ts';

const SECOND = 1_000 * TICKS_PER_MS;
const COORDINATOR = 1;

function scenarioWith(faults: readonly DatabaseAction[]) {
  return databaseScenario({
    id: 'faults',
    seed: 7,
    coordinators: 1,
    storage: 3,
    clients: 1,
    coordinator: { tailBytesMax: 1_024, silentTicks: SECOND / 2 },
    script: [...opened(4), ...faults, { do: 'run', ticks: SECOND }],
  });
}

/** Runs the faults, and returns the captions of the events of one type. */
function captionsOf(type: string, faults: readonly DatabaseAction[]): string[] {
  const scenario = scenarioWith(faults);
  const { entries, error } = run(scenario, scriptOf(scenario));
  expect(error).toBeUndefined();
  return entries
    .filter(({ event }) => event.type === type)
    .map((entry) => captionText(describeEvent(entry, entries)));
}

test('an eviction names the leader and the failed server', () => {
  const command = { run: 'put', key: 'k', value: 'x'.repeat(600) } as const;
  const captions = captionsOf('coordinator.evict', [
    { do: 'crash', node: FIRST_STORAGE },
    { do: 'command', node: FIRST_CLIENT, command },
  ]);
  expect(captions).toMatchInlineSnapshot(`
    [
      "A evicts the failed storage server S1, so that the log can be trimmed.",
    ]
  `);
});

test('messages are described by their purpose', () => {
  for (const caption of eventCaptions(scenarioWith([])))
    expect(caption).not.toMatch(/ receives \S+ from /);
});

test('a step of the wall clock is described with its size', () => {
  const step: DatabaseAction = { do: 'clock', node: COORDINATOR, wallStepTicks: 60 * SECOND };
  expect(captionsOf('coordinator.clock', [step])).toMatchInlineSnapshot(`
    [
      "The wall clock of A has jumped forward by 60000 ms.",
    ]
  `);
});

test('corruption and each stage of a rebuild have a caption', () => {
  const captions = [
    { type: 'storage.corrupt', reason: 'bad checksum' },
    ...['blocked', 'started', 'finished'].map((stage) => ({ type: 'storage.rebuild', stage })),
  ].map((event) => describeEvent({ index: 0, node: FIRST_STORAGE, timeTicks: 0, event }, []));
  expect(captions.map(captionText)).toMatchInlineSnapshot(`
    [
      "S1 finds that its store is corrupt: bad checksum.",
      "S1 cannot replace its damaged store yet, because some ranges have no intact replica.",
      "S1 starts to copy its ranges from its peers into a new store.",
      "S1 has rebuilt its store and deletes the damaged one.",
    ]
  `);
});

test('a client that has its own name is not called “Client”', () => {
  const event = { type: 'transaction.version', version: 7 };
  const entry = { index: 0, node: FIRST_CLIENT, timeTicks: 0, event };
  const nodeName = () => 'Ann’s laptop';
  expect(captionText(describeEvent(entry, [], { nodeName }))).toMatchInlineSnapshot(
    `"Ann’s laptop reads at version 7, so all servers show it the same snapshot."`,
  );
  expect(captionText(describeEvent(entry, []))).toMatchInlineSnapshot(
    `"Client k reads at version 7, so all servers show it the same snapshot."`,
  );
});
