// Scenario: a store's keys move from its memtable to a table.

import { Batch, MemoryFiles, Store, text, utf8 } from '../../../kit/engine.ts';
import { oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';

const KEYS = ['eel', 'crab', 'ray', 'cod', 'squid'];

type Action = { readonly do: 'put'; readonly key: string } | { readonly do: 'flush' };

interface State {
  readonly memory: readonly string[];
  readonly disk: readonly string[];
}

export const firstFlush = defineScenario<Store, Action, State>({
  id: 'first-flush',
  actions: {
    put: { label: ({ key }) => `Put ${key}`, fields: { key: oneOf(KEYS) } },
    flush: 'Flush',
  },
  script: KEYS.slice(0, 2).map((key) => ({ do: 'put', key })),

  create: ({ seed, trace }) => Store.open({ files: new MemoryFiles(), seed, trace }),
  apply(store, action) {
    if (action.do === 'put') store.write(new Batch().put(utf8(action.key), utf8('1')));
    else store.flush();
  },

  initial: { memory: [], disk: [] },
  project({ memory, disk }, { event }) {
    if (event.type === 'memtable.insert') return { memory: [...memory, text(event.key)], disk };
    if (event.type === 'store.flush.end') return { memory: [], disk: [...disk, ...memory] };
    return { memory, disk };
  },

  prompt: 'The memtable holds two keys. Flush it, or put another key first.',
  narrate: (passage) => [
    passage.action.do === 'put' && {
      caption: `The memtable now holds ${passage.after.memory.length} of the keys.`,
      motionMs: 0,
      code: passage.find('memtable.insert'),
      focus: 'memory',
    },
    passage.action.do === 'flush' && {
      caption: 'The keys are now in a table on disk, so the store drops them from memory.',
      phrase: 'The flush copies the keys to disk',
      isContinuous: true,
      motionMs: 1500,
      code: passage.find('store.flush.end'),
      focus: 'disk',
    },
  ],
  buttons({ memory, disk }) {
    const key = KEYS[memory.length + disk.length];
    return [
      { action: { do: 'flush' }, unavailable: memory.length > 0 ? undefined : 'Put a key first.' },
      {
        action: { do: 'put', key: key ?? 'eel' },
        unavailable: key ? undefined : 'No key is left.',
      },
    ];
  },
});
