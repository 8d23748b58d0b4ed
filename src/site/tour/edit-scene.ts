// The stop of the tour that edits the engine. Its store is a separate copy, which the build has
// compiled with the edit (src/build/engine-without.mjs), so the edit cannot outlast the stop.

import { edits, LsmWorld } from 'virtual:store-without/a-write-counts-as-durable-without-a-sync';
import type { Write } from '../../kit/page/carried-write.ts';
import { LOST } from '../../kit/text/concepts.ts';
import { sentence } from '../../kit/text/sentence.ts';
import EditedStore from './EditedStore.svelte';
import { type Scene, writeText } from './scene.ts';
import { appendStep, CUT, outageStep, putPress, storeScene } from './store-scenes.ts';

export function removeSync(write: Write): Scene {
  const scene = storeScene({
    create: (context) => new LsmWorld(context),
    script: [],
    prompt: sentence`That guarantee rests on one line of the store’s real code. This edit removes its sync. Send ${writeText(write)} to a new, edited store, asking for a sync as before.`,
    presses: [putPress('Put it with the edited code'), CUT],
    steps: {
      put: (passage) => [
        appendStep(passage),
        {
          name: 'Reply',
          phrase: 'The edited store replies at once',
          caption:
            'The edited store skips the sync, and acknowledges the write as durable. Reads find the write, so nothing looks wrong to the client.',
          focus: 'client',
          legs: passage.all('store.write.acknowledge'),
        },
      ],
      restart: (passage) => [
        outageStep(passage, 'The power cut erases the unsynced record.'),
        {
          name: 'Restart',
          caption: sentence`${writeText(write)} is ${LOST} again. Only a power cut reveals this bug, which is why databases are tested with simulated ones. The edit ends with this stop.`,
          focus: 'client',
        },
      ],
    },
  });
  return { ...scene, Drawing: EditedStore as Scene['Drawing'], props: { edit: edits[0] } };
}
