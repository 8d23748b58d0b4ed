// The last stop of the tour: the opening figure of the chapter on distributed commit.

import CrashStage from '../../chapters/distribution/commit/CrashStage.svelte';
import { crashTransfer } from '../../chapters/distribution/commit/crash-scenario.ts';
import { prepare } from '../../kit/play/history.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { Scene } from './scene.ts';

const INTERRUPT = { do: 'interrupt' } as const;

/** The chapter's script is a transfer without a crash. This one needs no second run for its press. */
const scenario: typeof crashTransfer = {
  ...crashTransfer,
  id: 'tour',
  script: [INTERRUPT],
  prompt:
    'A bank transfer is a transaction: its two writes must survive together or not at all. Three Raft servers, the coordinators, keep the log, and S1 to S4 store the balances.',
};

await prepare(scenario);

export function transferMoney(): Scene {
  return {
    player: new Player(scenario),
    presses: [{ label: scenario.label(INTERRUPT), kind: 'fault', actionsOf: () => [] }],
    Drawing: CrashStage,
    props: { isReadOnly: true },
  };
}
