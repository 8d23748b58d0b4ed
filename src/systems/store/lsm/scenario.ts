// The scenario of the storage lab. A chapter derives its own by replacing `id`, `script`, `prompt`
// and `buttons`, and draws it with src/systems/store/draw/map/StoreMap.svelte.

import { anyText, boolean } from '../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { sentence } from '../../../kit/text/sentence.ts';
import { CLIENT_EVENTS } from '../client-events.ts';
import { cutPower } from '../world.ts';
import { EMPTY_STORE, projectLsm } from './projection.ts';
import type { LsmState } from './state.ts';
import { narrateLsm } from './story.ts';
import { short, word, writesText } from './words.ts';
import { type LsmAction, type LsmEvent, LsmWorld, MANY_WRITES } from './world.ts';

export type LsmScenario = Scenario<LsmWorld, LsmAction, LsmState, LsmEvent>;

/** The maximum length of a key or a value. */
export const TEXT_LENGTH_MAX = 200;

const isText = anyText(TEXT_LENGTH_MAX);

export const storageLab: LsmScenario = defineScenario<LsmWorld, LsmAction, LsmState, LsmEvent>({
  id: 'storage',
  seed: 30, // gives the first memtable towers of several heights
  script: [
    { do: 'put', key: 'owl', value: 'barn' },
    { do: 'put', key: 'ant', value: 'trail' },
    { do: 'put', key: 'fox', value: 'lair' },
    { do: 'put', key: 'pig', value: 'farm' },
    { do: 'compact' },
    { do: 'put', key: 'yak', value: 'zoo' },
    { do: 'put', key: 'bee', value: 'hive' },
    { do: 'put', key: 'jay', value: 'nest' },
    { do: 'put', key: 'ram', value: 'field' },
  ],
  actions: {
    put: {
      label: ({ key, value }) => `Put ${short(key)} = ${short(value)}`,
      fields: { key: isText, value: isText },
    },
    delete: { label: ({ key }) => `Delete ${short(key)}`, fields: { key: isText } },
    get: { label: ({ key }) => `Get ${short(key)}`, fields: { key: isText } },
    scan: { label: ({ key }) => `Scan from ${short(key)}`, fields: { key: isText } },
    flush: 'Flush to a table',
    compact: 'Compact the tables',
    many: `Write ${MANY_WRITES} random keys`,
    sync: { label: ({ isOn }) => `Turn syncing ${isOn ? 'on' : 'off'}`, fields: { isOn: boolean } },
    cut: 'Cut the power',
    restart: 'Restart',
  },

  create: (context) => new LsmWorld(context),
  cutPower: ({ machine }) => cutPower(machine),

  initial: EMPTY_STORE,
  project: projectLsm,

  opening: 'The store is empty.',
  prompt:
    'This is a real LSM tree with eight keys. Put another key, such as your name, and watch where it goes.',
  narrate: narrateLsm,
  events: {
    ...CLIENT_EVENTS,
    'client.request': ({ action }) => `The next action is “${storageLab.label(action)}”.`,
    'client.write': (_, { state }) => sentence`The client sends ${writesText([state.write!])}.`,
    'client.read': ({ key, value }) =>
      sentence`The get of ${word(key)} returns ${value === null ? 'nothing' : word(value)}.`,
    'client.scan': ({ key, value }) => sentence`The scan returns ${word(key)} = ${word(value)}.`,
  },
});
