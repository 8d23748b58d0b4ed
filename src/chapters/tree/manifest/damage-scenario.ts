// The scenario of the damage figure.

import { matching } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import { type DamageState, NO_DAMAGE, projectDamage } from './damage-projection.ts';
import { DAMAGE_EVENTS, narrate } from './damage-story.ts';
import { type DamageAction, type DamageEvent, DamageWorld } from './damage-world.ts';

const FIRST_DAMAGE = '000006.sst';
const isFile = matching(/^(\d{6}\.(wal|sst|man)|superblock-[01])$/);

export const damage = defineScenario<DamageWorld, DamageAction, DamageState, DamageEvent>({
  id: 'damage',
  seed: 4,
  script: [
    { do: 'begin' },
    { do: 'checkpoint' },
    { do: 'write' },
    { do: 'rot', file: FIRST_DAMAGE },
    { do: 'read' },
    { do: 'verify' },
    { do: 'repair' },
    { do: 'read' },
  ],
  actions: {
    begin: 'Create a database',
    write: 'Write',
    checkpoint: 'Checkpoint',
    read: 'Read all keys',
    verify: 'Verify',
    repair: 'Repair',
    restore: 'Restore the backup',
    rot: { label: ({ file }) => `Flip a bit of ${file}`, fields: { file: isFile } },
    delete: { label: ({ file }) => `Delete ${file}`, fields: { file: isFile } },
  },
  create: (context) => new DamageWorld(context),
  initial: NO_DAMAGE,
  project: projectDamage,
  opening: 'There are two empty directories, one for a database and one for its backup.',
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.damage') + 1,
  prompt: `A bit has flipped in ${FIRST_DAMAGE}, and nothing has noticed. Press “Verify” to look for the damage.`,
  narrate,
  events: DAMAGE_EVENTS,
  buttons,
});

function buttons(state: DamageState): ActionButton<DamageAction>[] {
  const begun = state.here.length > 0 ? {} : { unavailable: 'There is no database yet.' };
  const copied = state.copy.length > 0 ? begun : { unavailable: 'There is no backup yet.' };
  return [
    { action: { do: 'write' }, ...begun },
    { action: { do: 'checkpoint' }, ...begun },
    { action: { do: 'read' }, ...begun },
    { action: { do: 'verify' }, isSuggested: true, ...begun },
    { action: { do: 'repair' }, ...begun },
    { action: { do: 'restore' }, ...copied },
  ];
}
