// The narration of the disk figure.

import type { EngineEvent } from '../../kit/engine.ts';
import type { Passage, StepDraft, StepDrafts } from '../../kit/play/steps.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { DURABLE, VOLATILE } from '../../kit/text/concepts.ts';
import { listText } from '../../kit/text/format.ts';
import { sentence } from '../../kit/text/sentence.ts';
import { numbered } from '../../kit/ui/numbered.ts';
import type { FilesState } from './projection.ts';
import { type DiskAction, FILE_NAME, letterOf } from './world.ts';

type DiskPassage = Passage<DiskAction, FilesState, EngineEvent>;

const NAME = { code: FILE_NAME };

export function narrate(passage: DiskPassage): StepDrafts {
  /** With a phrase, the step's event sends objects to their places. */
  const stepAt = (type: EngineEvent['type'], draft: StepDraft): StepDraft | undefined => {
    const at = passage.find(type);
    return at && { at, ...draft, ...(draft.phrase && { legs: [at], motionMs: 1800 }) };
  };
  const { before } = passage;
  switch (passage.action.do) {
    case 'append': {
      const letter = letterOf(before.appends);
      const caption = sentence`Order ${letter} is in the page cache, where it is readable but ${VOLATILE}.`;
      const phrase = 'The write only copies bytes to memory';
      return [stepAt('file.append', { name: 'Append', phrase, focus: `box-${letter}`, caption })];
    }
    case 'sync': {
      const phrase =
        unsyncedAppends(before).length > 0 ? 'The sync stores the cached bytes' : undefined;
      const request = { name: 'Request', phrase: 'The program waits for the disk' };
      const caption = syncConfirmed(passage.after);
      return [
        stepAt('file.sync', { ...request, focus: 'memory', caption: syncRequested(before) }),
        stepAt('file.durable', { name: 'Sync', phrase, focus: 'disk', caption }),
      ];
    }
    case 'sync-directory': {
      const caption = sentence`The name ${NAME} is ${DURABLE}, so the file will exist after a crash.`;
      const stored = { name: 'Sync', phrase: 'The sync stores the name', focus: 'name', caption };
      return [stepAt('directory.durable', stored) ?? passage.stepAt('directory.sync', 'name')];
    }
    case 'cut': {
      const caption = sentence`The power fails. Restart to see whether any ${VOLATILE} data reached the disk.`;
      return [stepAt('power.cut', { name: 'Power cut', focus: 'memory', caption })];
    }
    case 'restart':
      return [
        {
          name: 'Power cut',
          phrase: 'The power cut erases the page cache',
          caption: withoutPower(before),
          focus: 'memory',
          code: 'power.cut',
        },
        ordersStep(passage) ?? passage.stepAt('power.file', 'disk', 'Restart'),
        gapStep(passage) ?? {
          name: 'Result',
          caption: survivors(passage),
          focus: 'name',
          code: hasVanished(passage) ? 'name' : 'size',
        },
      ];
  }
}

/** Returns the indexes of the appends that are not durable. */
function unsyncedAppends({ files }: FilesState): number[] {
  return files
    .flatMap(({ segments }) => segments)
    .filter(({ state }) => state === 'volatile' || state === 'asked')
    .map(({ append }) => append);
}

function syncRequested(state: FilesState): string {
  const unsynced = unsyncedAppends(state).map(letterOf);
  return unsynced.length > 0
    ? `The program requests a sync, and waits for the disk to store ${numbered('order', unsynced)}.`
    : 'The program requests a sync, although the file has no unsynced orders.';
}

function syncConfirmed({ files: [file] }: FilesState): Caption {
  const caveat = file?.named === 'volatile' ? ' The file’s name is still volatile.' : '';
  return sentence`The disk confirms the sync, so all ${file?.size ?? 0} bytes are ${DURABLE}.${caveat}`;
}

function withoutPower(state: FilesState): string {
  const unsynced = unsyncedAppends(state).map(letterOf);
  return unsynced.length > 0
    ? `The power cut erased the page cache, and the program had not synced ${numbered('order', unsynced)}.`
    : 'The power cut erased the page cache, which held no unsynced orders.';
}

/** Describes what the power cut did to each unsynced order of a file that still exists. */
function ordersStep(passage: DiskPassage): StepDraft | undefined {
  const at = passage.find('power.file');
  const unsynced = unsyncedAppends(passage.before);
  if (at?.event.outcome !== 'kept' || unsynced.length === 0) return undefined;
  const segments = passage.stateAfter(at).files.flatMap((file) => file.segments);
  const fateOf = (append: number) => {
    const pieces = segments.filter((segment) => segment.append === append);
    if (pieces.every(({ state }) => state === 'lost')) return 'lost';
    return pieces.every(({ state }) => state === 'durable') ? 'kept' : 'torn';
  };
  const clauses = ['kept', 'torn', 'lost'].flatMap((fate) => {
    const letters = unsynced.filter((append) => fateOf(append) === fate).map(letterOf);
    const verb = letters.length === 1 ? 'was' : 'were';
    return letters.length > 0 ? [`${listText(letters)} ${verb} ${fate}`] : [];
  });
  const isTorn = unsynced.some((append) => fateOf(append) === 'torn');
  const definition = isTorn ? ' A torn write is one that only partly reached the disk.' : '';
  const caption = `This time, ${listText(clauses)}.${definition}`;
  const motion = { phrase: 'Some unsynced bytes had reached the disk', legs: [at], motionMs: 3000 };
  const step = { name: 'Restart', at: passage.end, code: at, focus: 'disk', caption };
  return unsynced.every((append) => fateOf(append) === 'lost')
    ? { ...step, motionMs: 0 }
    : { ...step, ...motion };
}

/** Describes the first sector that was lost although the file continues past it. */
function gapStep(passage: DiskPassage): StepDraft | undefined {
  const at = passage.find('power.file');
  const end = passage.after.files[0]?.size ?? 0;
  const gap = at?.event.sectors.find(
    ({ fate, offset, size }) => fate === 'lost' && offset + size < end,
  );
  if (!gap) return undefined;
  const caption = `The file has ${end} bytes, but the ${gap.size} at offset ${gap.offset} never reached the disk. Reading them returns wrong data and no error.`;
  return { name: 'Result', caption, focus: 'disk', code: at };
}

function hasVanished(passage: DiskPassage): boolean {
  return passage.find('power.file')?.event.outcome === 'vanished';
}

function survivors(passage: DiskPassage): Caption {
  if (hasVanished(passage))
    return sentence`The file ${NAME} is gone, because the directory was never synced. The program creates an empty one.`;
  const size = passage.after.files[0]?.size ?? 0;
  const durable = passage.before.files[0]?.durableBytes ?? 0;
  return size === durable
    ? [`After the restart, the file contains exactly the ${size} bytes that were already durable.`]
    : sentence`The file has ${size} bytes, of which ${durable} were already ${DURABLE}. The other ${size - durable} remain by chance, and may be torn or wrong.`;
}
