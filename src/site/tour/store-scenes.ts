// The stops of the tour that show one store. They run the storage lab's scenario, with their own text.

import type { Write } from '../../kit/page/carried-write.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import type { StepDraft, StepDrafts } from '../../kit/play/steps.ts';
import type { CaptionSource } from '../../kit/text/caption.ts';
import { DURABLE, LOST } from '../../kit/text/concepts.ts';
import { sentence } from '../../kit/text/sentence.ts';
import { searchLevels } from '../../systems/store/draw/map/layout.ts';
import StoreMap from '../../systems/store/draw/map/StoreMap.svelte';
import { type LsmPassage, tableLegs } from '../../systems/store/lsm/background-story.ts';
import { type LsmScenario, storageLab } from '../../systems/store/lsm/scenario.ts';
import { allPlaces, type LsmState, type Place, partOf } from '../../systems/store/lsm/state.ts';
import { word } from '../../systems/store/lsm/words.ts';
import type { LsmAction } from '../../systems/store/lsm/world.ts';
import { paced } from '../../systems/store/paced.ts';
import { type Press, type Scene, writeText } from './scene.ts';

interface StoreStop extends Partial<Pick<LsmScenario, 'create' | 'poster' | 'setupCount'>> {
  readonly script: readonly LsmAction[];
  readonly prompt: CaptionSource;
  /** The caption at the end of the setup, if the stop opens later than that. */
  readonly beginning?: CaptionSource;
  readonly presses: readonly Press[];
  /** The steps of each kind of action, after the setup. */
  readonly steps: Partial<Record<LsmAction['do'], (passage: LsmPassage) => StepDrafts>>;
}

const put = (write: Write): LsmAction => ({ do: 'put', ...write });

/** A search for this key passes the tower of `pig`, so it skips entries whatever the reader's key. */
const SOUGHT = 'yak';
/** Earlier writes, which are synced and not in key order. The seed gives the first a tall tower. */
const OTHERS = [
  put({ key: 'pig', value: '4' }),
  put({ key: SOUGHT, value: '4' }),
  put({ key: 'bee', value: '6' }),
  put({ key: 'jay', value: '2' }),
];

export const putPress = (label: string): Press => ({
  label,
  actionsOf: (write) => [put(write)],
});
export const CUT: Press = {
  label: 'Cut the power',
  kind: 'fault',
  actionsOf: () => [{ do: 'cut' }, { do: 'restart' }],
};

export function storeScene({ presses, steps, beginning, ...stop }: StoreStop, levels = 0): Scene {
  const { script, prompt, setupCount = script.length } = stop;
  const setup = [{ caption: beginning ?? prompt, motionMs: 0 }];
  const player = new Player({
    ...storageLab,
    ...stop,
    id: 'tour',
    setupCount,
    prologue: () => setup,
    narrate: (passage) =>
      script.slice(0, setupCount).includes(passage.action)
        ? setup
        : paced(steps[passage.action.do]?.(passage) ?? []),
  });
  return { player, presses, Drawing: StoreMap, props: { levels } };
}

/** Returns the names of the copies of the latest write in one kind of place. */
function copiesIn(kind: Place['kind'], state: LsmState): string[] {
  return allPlaces(state)
    .filter((place) => place.kind === kind)
    .flatMap((place) =>
      place.entries
        .filter(({ sequence }) => sequence === state.lastSequence)
        .map((entry) => partOf(place, entry)),
    );
}

export function appendStep(passage: LsmPassage): StepDraft {
  return {
    name: 'Append',
    phrase: 'The write is appended to a log',
    caption: sentence`The store appends ${writeText(passage.action as Write)} to a file, its log. The record is not on the disk yet, only in the operating system’s page cache.`,
    from: passage.find('client.write'),
    at: passage.find('wal.append'),
    legs: passage.all('wal.append'),
    focus: copiesIn('log', passage.after),
  };
}

export function outageStep(passage: LsmPassage, caption: CaptionSource): StepDraft {
  return {
    name: 'Power cut',
    caption,
    at: passage.find('power.restored')?.index,
    focus: 'memory',
  };
}

export function loseWrite(): Scene {
  return storeScene({
    script: [...OTHERS, { do: 'sync', isOn: false }],
    prompt:
      'This is a real key-value store with four entries. Type a key and a value, such as your name, or keep ours. The tour follows that write from here to a cluster.',
    presses: [putPress('Put it in the store'), CUT],
    steps: {
      put: (passage) => [
        appendStep(passage),
        {
          name: 'Reply',
          phrase: 'The store keeps a copy, and replies',
          caption:
            'The store has acknowledged the write, so the client believes that it is safe. But the log file’s new record is only in the operating system’s page cache, not on the disk.',
          focus: 'client',
          legs: passage.all('store.write.acknowledge'),
        },
      ],
      restart: (passage) => [
        outageStep(passage, 'The power cut erases everything in memory.'),
        {
          name: 'Restart',
          phrase: 'The store restarts from its log',
          legs: passage.all('memtable.insert'),
          caption: sentence`After the restart, ${writeText(passage.after.lost[0] as Write)} is ${LOST}, although it was acknowledged. Writing to a file does not put the bytes on the disk.`,
          focus: 'client',
        },
      ],
    },
  });
}

export function syncWrite(write: Write): Scene {
  return storeScene({
    script: [...OTHERS, { do: 'sync', isOn: true }],
    prompt: sentence`A sync (fsync) makes the operating system write a file’s bytes to the disk, and waits until they are there. Send ${writeText(write)} again, this time with a sync.`,
    presses: [putPress('Put it with a sync')],
    steps: {
      put: (passage) => [
        appendStep(passage),
        {
          name: 'Sync',
          phrase: 'A sync copies the record to disk',
          caption: sentence`The store syncs the log while the client waits, which makes the record ${DURABLE}.`,
          at: passage.all('file.durable').at(-1),
          legs: passage.all('file.durable').slice(-1),
          focus: copiesIn('log', passage.after),
        },
        {
          name: 'Reply',
          phrase: 'Only then does the store reply',
          caption: sentence`The store updates its memory and acknowledges the write only after a sync has made the record ${DURABLE}. Because the log is written first, it is called a write-ahead log.`,
          focus: 'client',
          legs: passage.all('store.write.acknowledge'),
        },
      ],
    },
  });
}

export function recoverWrite(write: Write): Scene {
  return storeScene({
    script: [...OTHERS, put(write)],
    prompt: sentence`Reads use the copy of ${writeText(write)} in memory, and a power cut will still erase that copy. But this time, the log has a synced record.`,
    presses: [CUT],
    steps: {
      restart: (passage) => [
        outageStep(passage, 'The memory is erased, but the log survives.'),
        {
          name: 'Replay',
          phrase: 'The store repeats each logged write',
          caption: 'On restart, the store reads its log and repeats each write. This is recovery.',
          from: passage.find('memtable.insert'),
          at: passage.all('memtable.insert').at(-1),
          legs: passage.all('memtable.insert'),
        },
        {
          name: 'Result',
          caption: sentence`${writeText(write)} is back, because recovery has replayed the log. The store acknowledges only what the log has on disk, so recovery restores every acknowledged write.`,
          focus: copiesIn('memtable', passage.after),
        },
      ],
    },
  });
}

function searchStep({ entries }: Place): StepDraft {
  const levels = searchLevels(entries, SOUGHT);
  const skipped = levels.filter((level, index) => level >= entries[index]!.height!);
  return {
    name: 'Search',
    caption: sentence`The copy in memory, or memtable, is a skip list, sorted by bytes (capitals first). A search for ${word(SOUGHT)} takes the highest links, and skips ${skipped.length} of ${entries.length} entries, or nearly all of a long list.`,
  };
}

export function sortWrite(write: Write): Scene {
  const prompt = sentence`With the original code, the put of ${word(write.key)} is replayed as far as the log. But the log is in order of arrival, so a search would have to read all of it.`;
  return storeScene({
    script: [...OTHERS, put(write), { do: 'get', key: SOUGHT }],
    setupCount: OTHERS.length,
    poster: (entries) => entries.findLastIndex(({ event }) => event.type === 'file.durable') + 1,
    prompt,
    beginning: sentence`The store holds four earlier writes. The put of ${word(write.key)} comes next.`,
    presses: [{ label: 'Finish the put, then search', actionsOf: () => [] }],
    steps: {
      put: (passage) => [
        {
          name: 'Log',
          phrase: 'The store logs the write',
          caption: prompt,
          at: passage.all('file.durable').at(-1),
          legs: [passage.find('wal.append'), passage.all('file.durable').at(-1)],
        },
        {
          name: 'Insert',
          phrase: 'Memory keeps the entries in key order',
          caption: sentence`The store inserts ${word(write.key)} into the memtable, its copy in memory, in key order. Some entries have towers of links that jump over others.`,
          legs: passage.all('memtable.insert'),
          at: passage.find('memtable.insert'),
          focus: copiesIn('memtable', passage.after),
        },
      ],
      get: ({ after }) => [searchStep(after.memtable)],
    },
  });
}

export function flushWrite(write: Write): Scene {
  const flush = (passage: LsmPassage): StepDrafts => [
    {
      name: 'Write',
      phrase: 'The sorted entries become a synced file',
      caption: 'The store writes the entries to the table in key order, and syncs the file.',
      from: passage.find('memtable.freeze'),
      at: passage.find('file.durable', ({ event }) => event.file.endsWith('.sst')),
      legs: tableLegs(passage).filter(({ event }) => 'file' in event),
      focus: passage.after.tables.map((table) => partOf(table)),
    },
    {
      name: 'Clean up',
      caption: sentence`The store deletes the old log only after the table is durable, so ${word(write.key)} was on disk at every moment. But that disk belongs to a single server.`,
      focus: copiesIn('table', passage.after),
    },
  ];
  const stop: StoreStop = {
    script: [...OTHERS, put(write)],
    prompt:
      'Memory is limited, and a long log makes recovery slow. So when the memtable fills up, a flush saves it as a sorted file, called a table or SSTable.',
    presses: [{ label: 'Flush to a table', actionsOf: () => [{ do: 'flush' }] }],
    steps: { flush },
  };
  return storeScene(stop, 1);
}
