// The steps of the manifest figure and of its exercise. A change is narrated at each point where a
// power cut would leave different files behind.

import type { Descriptions } from '../../../kit/events/description.ts';
import { tablesText } from '../../../kit/events/store.ts';
import type { CaptionPart } from '../../../kit/play/caption.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { tableNumber } from '../../../kit/worlds/store/tables.ts';
import type { ManifestState } from './projection.ts';
import { editsOf } from './view.ts';
import type { ClientEvent, LeftoverReason, ManifestAction, ManifestEvent } from './world.ts';

type ManifestPassage = Passage<ManifestAction, ManifestState, ManifestEvent>;

const MOMENTS = {
  before: ' before the manifest is edited',
  after: ' before the old files are deleted',
};

/** Labels for the reasons, whose values are recorded in the trace. */
const REASONS: Readonly<Record<LeftoverReason, string>> = {
  'it was never part of a version': 'never part of a version',
  'a version has dropped it': 'removed from the version',
  'no superblock names it': 'not referenced by a superblock',
  'a newer manifest counts': 'replaced by a newer manifest',
  'its writes are in tables': 'already flushed',
};

export const MANIFEST_EVENTS: Descriptions<ClientEvent> = {
  'client.fill': ({ keys }) => `The client writes ${keys.length} keys and requests a flush.`,
  'client.scan': ({ tables }) =>
    `A scan begins and pins ${plural(tables.length, 'table')}, even if the version changes.`,
  'client.scan-end': ({ keys }) => `The scan has read ${keys} keys and releases its tables.`,
  'client.check'(check) {
    const groups = [...new Set(check.leftovers.map(({ why }) => why))].map((reason) => {
      const files = check.leftovers.filter(({ why }) => why === reason).map(({ file }) => file);
      return `${files.join(', ')} (${REASONS[reason]})`;
    });
    return [readBack(check), ` Left over: ${groups.join('; ') || 'nothing'}.`];
  },
};

function readBack({ keys, wrong }: Extract<ClientEvent, { type: 'client.check' }>): CaptionPart {
  if (wrong > 0) return { concept: 'lost', text: `${wrong} of ${keys} keys are wrong.` };
  return keys === 0 ? 'The database is empty.' : `All ${keys} keys read back correctly.`;
}

const partsOf = (tables: readonly number[]) => tables.map((number) => `table-${number}`);

/** @param showsSuperblocks whether the drawing has the superblocks, so that a step can name them */
export function narrateManifest(passage: ManifestPassage, showsSuperblocks = false): StepDrafts {
  const steps = [...changeSteps(passage, showsSuperblocks), ...restartSteps(passage)].filter(
    (step) => !!step,
  );
  const last = passage.entries.at(-1);
  if (steps.length > 0) return steps;
  if (!last) return [{ caption: 'There is nothing to do.', focus: 'disk' }];
  const scan = passage.find('client.scan-end');
  return [{ caption: passage.describe(scan ?? last), focus: 'disk' }];
}

/** Narrates a flush or a compaction, as far as it got. */
function changeSteps(passage: ManifestPassage, showsSuperblocks: boolean): StepDrafts {
  const written = passage.find('table.finish');
  if (!written) return [];
  const { table } = written.event;
  const inputs = passage.find('compaction.begin')?.event.inputs;
  const edit = passage.find('manifest.edit', ({ index }) => index > written.index);
  const isCrash = passage.action.do === 'crash';
  const edits = edit && editsOf(passage.stateAfter(edit));
  const added =
    edits?.length === 1
      ? `The first edit after a restart starts a new manifest. It lists table ${table}`
      : `An edit in the manifest adds table ${table}`;
  return [
    {
      caption: inputs
        ? `A compaction merges ${tablesText(inputs)} into a new file, table ${table}.`
        : `A flush writes a new file, table ${table}, which the store does not use yet.`,
      at: written,
      motionMs: 600,
      focus: partsOf([...(inputs ?? []), table]),
    },
    showsSuperblocks && !isCrash && newManifestStep(passage, written.index),
    edit && {
      caption: inputs
        ? `A single edit in the manifest adds table ${table} and removes ${tablesText(inputs)}.`
        : `${added}, which makes the file part of the database.`,
      at: edit,
      ...(!showsSuperblocks && { motionMs: 0 }),
      focus: [`edit-${(edits?.length ?? 0) - 1}`, `table-${table}`],
    },
    inputs &&
      passage.find('compaction.end') && {
        caption: passage.after.pinnedTables.some((number) => inputs.includes(number))
          ? 'The open scan still needs its tables, so the store keeps their files until it ends.'
          : 'The edit is durable, so the store can safely delete the files of the inputs.',
        focus: partsOf(inputs),
      },
  ];
}

/** The first edit after the store opens goes to a new manifest, before a superblock names it. */
function newManifestStep(passage: ManifestPassage, from: number): StepDraft | undefined {
  const created = passage.find('manifest.create', ({ index }) => index > from);
  const durable = passage.all('file.durable').findLast(({ event }) => event.file.endsWith('.man'));
  // As a last step, the sentence would appear after the switch that it precedes.
  if (!created || !durable || !passage.find('manifest.edit')) return undefined;
  return {
    caption: `The first edit after a restart goes to a new manifest, ${created.event.manifest}, which no superblock references yet.`,
    at: durable,
    focus: `manifest-${created.event.manifest}`,
  };
}

function restartSteps(passage: ManifestPassage): StepDrafts {
  const cut = passage.find('power.cut');
  const loaded = passage.find('manifest.load');
  const check = passage.find('client.check')?.event;
  const garbage = check?.leftovers.flatMap(({ file }) => tableNumber(file) ?? []) ?? [];
  const inputs = passage.find('compaction.begin')?.event.inputs ?? [];
  const reason = garbage.every((table) => inputs.includes(table))
    ? 'the last edit removed'
    : 'the manifest does not list';
  const ignored =
    garbage.length > 0 ? `The store ignores ${tablesText(garbage)}, which ${reason}. ` : '';
  const { action } = passage;
  const moment = action.do === 'crash' ? MOMENTS[action.when] : '';
  return [
    cut && {
      caption: `The power fails${moment}, and the store forgets which tables it was using.`,
      at: cut,
      focus: 'memory',
    },
    loaded && {
      caption: `On restart, the store replays the manifest, whose edits leave ${tablesText(loaded.event.tables)} in use.`,
      at: loaded,
      motionMs: 0,
      focus: ['manifest', ...partsOf(loaded.event.tables)],
    },
    check && {
      caption: [ignored, readBack(check)],
      motionMs: 0,
      focus: garbage.length > 0 ? partsOf(garbage) : 'memory',
    },
  ];
}
