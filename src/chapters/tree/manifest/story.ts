// The steps of the manifest figure and of its exercise. A change is narrated at each point where a
// power cut would leave different files behind.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { tablesText } from '../../../kit/events/store.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { CaptionPart } from '../../../kit/text/caption.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { paced } from '../../../systems/store/paced.ts';
import { tableNumber } from '../../../systems/store/tables.ts';
import type { ManifestState } from './projection.ts';
import { editsOf, tablesOf, unsyncedOf } from './view.ts';
import type { ClientEvent, ManifestAction, ManifestEvent } from './world.ts';

type ManifestPassage = Passage<ManifestAction, ManifestState, ManifestEvent>;

/** The times for which objects travel. The reader can cut the power between any two trips. */
const WRITE_MS = 2600;
const SYNC_MS = 1600;
const COMMIT_MS = 3900;
const REPLAY_MS = 3600;

export const MANIFEST_EVENTS: Descriptions<ClientEvent> = {
  'client.fill': ({ keys }) => `The client writes ${keys.length} keys and requests a flush.`,
  'client.scan': ({ tables }) =>
    `A scan begins to read the ${plural(tables.length, 'table')} on the current table list.`,
  'client.scan-end': ({ keys }) => `The scan has read ${keys} keys and releases its tables.`,
  'client.check': (check) => [readBack(check)],
};

function readBack({ keys, wrong }: Extract<ClientEvent, { type: 'client.check' }>): CaptionPart {
  if (wrong > 0) return { concept: 'lost', text: `${wrong} of ${keys} keys are wrong.` };
  return keys === 0 ? 'The database is empty.' : `All ${keys} keys read back correctly.`;
}

const partsOf = (tables: readonly number[]) => tables.map((number) => `table-${number}`);

export function narrateManifest(passage: ManifestPassage): StepDrafts {
  const begun = passage.find('compaction.begin') ?? passage.find('store.flush.begin');
  const steps = paced([
    passage.stepAt('client.scan', partsOf(passage.after.pinnedTables), 'Scan'),
    cleanupStep(passage.slice(passage.first, begun?.index)),
    ...(begun ? changeSteps(passage.slice(begun.index)) : []),
    ...restartSteps(passage),
  ]);
  if (steps.length > 0) return steps;
  const last = passage.entries.at(-1);
  if (!last) return [{ caption: 'There is nothing to do.', focus: 'disk', code: 'nothing' }];
  const code = last.event.type === 'client.scan-end' ? 'nothing' : 'interrupted';
  return [{ caption: passage.describe(last), focus: 'disk', code, motionMs: 0 }];
}

const deletionsIn = (passage: ManifestPassage) =>
  passage.all('file.delete').filter(({ event }) => tableNumber(event.file));

/** Returns the events at which something is written or becomes durable, or the table list changes. */
function changesIn(passage: ManifestPassage): Recorded<ManifestEvent>[] {
  const pictureOf = (state: ManifestState): string =>
    [state.version, unsyncedOf(state).map(({ name }) => name)].join();
  return passage.entries.filter(
    (entry) => pictureOf(passage.stateBefore(entry)) !== pictureOf(passage.stateAfter(entry)),
  );
}

/** Narrates the work that a crash or a scan has left for later. */
function cleanupStep(passage: ManifestPassage): StepDraft | undefined {
  const flushed = passage.find('table.finish');
  const deleted = deletionsIn(passage).map(({ event }) => tableNumber(event.file)!);
  if (!flushed && deleted.length === 0) return undefined;
  return {
    name: 'Clean up',
    phrase: flushed ? 'The recovered writes are flushed first' : 'Unlisted tables are deleted',
    caption: flushed
      ? `The store first flushes the writes that it recovered from the log to table ${flushed.event.table}.`
      : `The store deletes ${tablesText(deleted)}, which neither the table list nor a scan includes.`,
    at: flushed ? passage.end : deletionsIn(passage).at(-1),
    legs: changesIn(passage),
    code: flushed && { name: 'flushed', at: flushed },
    focus: partsOf(flushed ? [flushed.event.table] : deleted),
  };
}

/** Narrates a flush or a compaction, as far as it got. */
function changeSteps(passage: ManifestPassage): StepDrafts {
  const table = passage.find('table.create')?.event.table;
  const appended = passage.find('file.append');
  if (table === undefined || !appended) return [];
  const inputs = passage.find('compaction.begin')?.event.inputs;
  const finished = passage.find('table.finish');
  const synced = passage.find('directory.durable', ({ index }) => index > appended.index);
  const edit = passage.find('manifest.edit');
  return [
    {
      name: 'Write',
      phrase: `${inputs ? 'Keys merge' : 'New writes are flushed'} into table ${table}`,
      caption: inputs
        ? `A compaction merges ${tablesText(inputs)} into a new file, table ${table}, which is not durable yet.`
        : `A flush writes a new file, table ${table}, which is not durable yet.`,
      at: appended,
      legs: [appended],
      motionMs: WRITE_MS,
      code: finished ? { name: inputs ? 'entriesCopied' : 'flushed', at: finished } : 'interrupted',
      focus: partsOf([table]),
    },
    synced && {
      name: 'Sync',
      phrase: `A sync makes table ${table} durable`,
      caption: `A sync makes table ${table} durable. The manifest does not list it, so it is not part of the database yet.`,
      at: synced,
      legs: [synced],
      motionMs: SYNC_MS,
      code: { name: 'flushed', at: finished },
      focus: partsOf([table]),
    },
    ...(synced ? commitSteps(passage.slice(synced.index + 1, edit && edit.index + 1), table) : []),
    inputs && edit && deletionStep(passage.slice(edit.index + 1), inputs),
  ];
}

/** The first edit after the store opens goes to a new manifest, which a superblock then names. */
function commitSteps(passage: ManifestPassage, table: number): StepDrafts {
  const legs = changesIn(passage);
  if (legs.length === 0) return [];
  const edit = passage.find('manifest.edit');
  const created = passage.find('manifest.create')?.event.manifest;
  const switched = passage.find('superblock.write')?.event;
  const durable = passage.all('file.durable').findLast(({ event }) => event.file.endsWith('.man'));
  const removed = edit?.event.removed ?? [];
  const removal = removed.length > 0 ? ` and removes ${tablesText(removed)}` : '';
  const result = created
    ? `Superblock ${switched?.slot} now references manifest ${created}, whose first edit lists ${tablesText(passage.after.version)}.`
    : `A single edit in the manifest adds table ${table}${removal}.`;
  return [
    switched && {
      name: 'Commit',
      caption: `The first edit after a restart goes to a new manifest, ${created}, which no superblock references yet.`,
      at: durable,
      isDetail: true,
      code: edit ? { name: 'newManifest', at: edit } : 'interrupted',
      focus: `manifest-${created}`,
    },
    {
      name: 'Commit',
      phrase: created ? 'The store switches to a new manifest' : 'One edit switches the table list',
      caption: edit ? result : `The store has begun to commit table ${table}.`,
      at: edit ?? passage.end,
      legs,
      motionMs: COMMIT_MS,
      code: edit ? (created ? 'newManifest' : edit) : 'interrupted',
      focus: editsOf(passage.after).at(-1)?.part,
    },
  ];
}

function deletionStep(passage: ManifestPassage, inputs: readonly number[]): StepDraft | undefined {
  const legs = deletionsIn(passage);
  const step = { name: 'Delete', focus: partsOf(inputs) };
  if (passage.after.pinnedTables.some((number) => inputs.includes(number)))
    return {
      ...step,
      caption: `A scan holds ${tablesText(passage.after.pinnedTables)}, so the store keeps their files.`,
      code: 'obsolete',
    };
  if (legs.length === 0) return undefined;
  const caption =
    'The store deletes the old tables last. One edit made the whole switch, so a restart at any moment would have found every key.';
  return { ...step, phrase: 'The old tables are deleted last', caption, legs, code: legs.at(-1) };
}

/** Narrates what has become of the data that was not synced when the power failed. */
function powerStep(passage: ManifestPassage): StepDraft | undefined {
  const restored = passage.find('power.restored');
  const unsynced = unsyncedOf(passage.before);
  const { action } = passage;
  if (!restored || action.do !== 'restart' || unsynced.length === 0) return undefined;
  const names = listText(unsynced.map(({ name }) => name));
  const isKept = action.survive === 'everything';
  return {
    name: 'Power on',
    phrase: isKept ? 'The unsynced changes happen to survive' : 'The unsynced changes are lost',
    caption: isKept
      ? `The disk happened to store ${names} before the power failed.`
      : `Without a sync, ${names} did not survive the power cut.`,
    at: restored,
    legs: [restored],
    motionMs: SYNC_MS,
    code: 'fault',
    focus: 'unsynced',
  };
}

function restartSteps(passage: ManifestPassage): StepDrafts {
  const cut = passage.find('power.cut');
  const loaded = passage.find('manifest.load');
  const check = passage.find('client.check')?.event;
  const unlisted = tablesOf(passage.after).filter(({ role }) => role === 'garbage');
  const garbage = unlisted.map(({ number }) => number);
  const ignored = `The store ignores ${tablesText(garbage)}, which the manifest does not list. `;
  const isLogRead = !!passage.find('store.open.end')?.event.records;
  return [
    cut && {
      name: 'Power cut',
      caption: `The power fails, and the store forgets which tables it was using.${unsyncedOf(passage.stateAfter(cut))[0] ? ' What is not synced may or may not have reached the disk.' : ''}`,
      at: cut,
      focus: 'memory',
    },
    powerStep(passage),
    loaded && {
      name: 'Replay',
      phrase: 'Replaying the edits rebuilds the table list',
      caption: `On restart, the store replays the manifest, whose edits leave ${tablesText(loaded.event.tables)} in use.`,
      from: loaded,
      at: loaded,
      legs: [loaded],
      motionMs: REPLAY_MS,
      focus: 'memory',
    },
    check && {
      name: 'Read',
      caption: [
        garbage.length > 0 ? ignored : '',
        isLogRead ? 'The log restores the newest writes. ' : '',
        readBack(check),
      ],
      code: garbage.length > 0 ? 'obsolete' : 'summary',
      focus: garbage.length > 0 ? partsOf(garbage) : 'memory',
    },
  ];
}
