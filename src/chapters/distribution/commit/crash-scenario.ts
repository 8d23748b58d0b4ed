// Scenario: one transfer, told in a few steps, with crashes chosen by the reader.

import { DATABASE_BEHAVIOR_VERSION } from '../../../kit/engine.ts';
import { integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { AMOUNT, SEED, SERVERS } from './bank.ts';
import { type CrashState, INITIAL, project } from './crash-projection.ts';
import { narrate, TRANSFER_EVENTS } from './crash-story.ts';
import { type CrashAction, CrashWorld } from './crash-world.ts';
import type { TransferStep } from './recorder.ts';

const steps = optional(integer(0, 1_000));
const node = oneOf(SERVERS);

export const crashTransfer = defineScenario<CrashWorld, CrashAction, CrashState, TransferStep>({
  id: 'crash-transfer',
  setupCount: 1,
  version: DATABASE_BEHAVIOR_VERSION + 1,
  seed: SEED,
  script: [{ do: 'transfer' }],
  create: (context) => new CrashWorld(context),
  setUp: (world) => world.setUp(),
  actions: {
    transfer: { label: `Send $${AMOUNT} without a crash`, fields: { steps } },
    interrupt: { label: 'Crash the leader midway', fields: { steps } },
    abandon: { label: 'Crash the client midway', fields: { steps } },
    crash: { label: ({ node }) => `Crash ${letterOf(node)}`, fields: { node, steps } },
    restart: { label: ({ node }) => `Restart ${letterOf(node)}`, fields: { node, steps } },
  },
  shorten: (action, steps) => ({ ...action, steps }),
  atOnce: () => true,
  initial: INITIAL,
  project,
  opening: 'The cluster has three coordinators and four storage servers.',
  narrate,
  events: TRANSFER_EVENTS,
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'transfer.request') + 1,
  prompt: `Ann’s $${AMOUNT} is on its way to Bob, whose account is on other servers. Crash the leader midway, or press any server.`,
});
