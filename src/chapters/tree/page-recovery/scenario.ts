// Scenarios: a transfer in SQLite without a journal, with a rollback journal and with a write-ahead
// log. The reader can cut the power after any call to the disk.

import recorded from '../../../../content/recorded/sqlite/page-recovery.json' with { type: 'json' };
import { oneOf } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { type Recording, type Replay, Results } from '../../../systems/sql/sqlite/replay.ts';
import { CHECKPOINT, SETUPS, TRANSFER } from './histories.ts';
import {
  type Action,
  AMOUNT,
  type BankEvent,
  type BankState,
  EMPTY,
  type Open,
  project,
  SURVIVORS,
  SYNCHRONOUS,
  slotOf,
} from './state.ts';
import { events, narrate } from './story.ts';

export const results = new Results<Action | Open, BankEvent>(
  recorded as Recording<BankEvent>,
  () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
);

function bankScenario(id: string, setup: Open, prompt: string) {
  return defineScenario<Replay<Action | Open, BankEvent>, Action, BankState, BankEvent>({
    id,
    version: setup.mode === 'WAL' ? 2 : 1,
    actions: {
      transfer: 'Transfer',
      checkpoint: 'Checkpoint',
      set: {
        label: ({ synchronous }) => `Set synchronous to ${synchronous}`,
        fields: { synchronous: oneOf(SYNCHRONOUS) },
      },
      cut: 'Cut the power',
      restart: { label: 'Restart', fields: { survivors: oneOf(SURVIVORS) } },
    },
    ...results.startingWith(setup),
    cutPower: (replay, cut) => replay.apply(cut),
    initial: project(EMPTY, { event: results.eventsOf([setup])[0]! }),
    project,
    events,
    narrate,
    buttons,
    prompt,
  });
}

function buttons({ phase, mode, files, isLogCopied, audit }: BankState): ActionButton<Action>[] {
  const frames = mode === 'WAL' && !isLogCopied ? files.log.validCount : 0;
  const corrupt =
    audit?.outcome === 'corrupt' ? 'The file is corrupt. Step back, or start over.' : undefined;
  const off = phase === 'off' ? 'The power is off.' : undefined;
  const down = off ?? corrupt;
  const empty = frames === 0 ? 'The log has nothing to copy.' : undefined;
  return [
    off ? { action: { do: 'restart', survivors: 'all' } } : { action: TRANSFER, unavailable: down },
    ...(mode === 'WAL'
      ? [{ action: CHECKPOINT, unavailable: down ?? empty, isSuggested: phase === 'idle' }]
      : []),
    {
      action: { do: 'cut' },
      kind: 'fault',
      unavailable: off,
      isSuggested: phase === 'transfer' || phase === 'checkpoint',
    },
  ];
}

export const journal = bankScenario(
  'rollback-journal',
  SETUPS.journal,
  'SQLite now keeps a rollback journal. Start a transfer, and cut the power at any step.',
);
export const wal = bankScenario(
  'page-log',
  SETUPS.wal,
  'SQLite is now in WAL mode. Start a transfer, and cut the power at any step.',
);
export const weakenSyncs = bankScenario(
  'weaken-syncs',
  SETUPS.wal,
  'Choose a weaker setting of synchronous, and start a transfer.',
);

export const overwrite: typeof journal = {
  ...bankScenario(
    'overwrite',
    SETUPS.overwrite,
    `Ann is paying Bob $${AMOUNT}. SQLite has written her page to the file, but not yet his. Cut the power, and then restart.`,
  ),
  script: [TRANSFER],
  poster: (entries) =>
    entries.findIndex(
      ({ event }) => event.type === 'bank.call' && slotOf(event)?.page?.kind === 'leaf',
    ) + 1,
};
