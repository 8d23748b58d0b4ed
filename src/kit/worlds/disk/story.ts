// The narration of the disk figure.

import type { EngineEvent } from '../../engine.ts';
import type { Caption, CaptionSource } from '../../play/caption.ts';
import { DURABLE, VOLATILE } from '../../play/concepts.ts';
import { sentence } from '../../play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../play/steps.ts';
import { listText } from '../../ui/format.ts';
import { numbered } from '../../ui/numbered.ts';
import type { FilesState } from '../projections/files.ts';
import { type DiskAction, FILE_NAME, letterOf } from './world.ts';

type DiskPassage = Passage<DiskAction, FilesState, EngineEvent>;

const NAME = { code: FILE_NAME };

export function narrate(passage: DiskPassage): StepDrafts {
  const stepAt = (
    type: EngineEvent['type'],
    name: string,
    focus: string,
    caption: CaptionSource,
  ) => {
    const at = passage.find(type);
    return at && { at, name, focus, caption };
  };
  /** Adds the motion of a step whose event sends objects to their places. */
  const moving = (phrase: string, step: ReturnType<typeof stepAt>) =>
    step && { ...step, phrase, legs: [step.at], motionMs: 1800 };
  const { before } = passage;
  const isAtRisk = unsyncedAppends(before).length > 0;
  switch (passage.action.do) {
    case 'append': {
      const letter = letterOf(before.appends);
      const caption = sentence`Order ${letter} is in the page cache, where it is readable but ${VOLATILE}.`;
      return [
        moving(
          'The write only copies bytes to memory',
          stepAt('file.append', 'Append', `box-${letter}`, caption),
        ),
      ];
    }
    case 'sync': {
      const request = stepAt('file.sync', 'Request', 'memory', syncRequested(before));
      const stored = stepAt('file.durable', 'Sync', 'disk', syncConfirmed(passage.after));
      return [
        request && { ...request, isDetail: true },
        isAtRisk ? moving('The sync stores the cached bytes', stored) : stored,
      ];
    }
    case 'sync-directory': {
      const caption = sentence`The name ${NAME} is ${DURABLE}, so the file will exist after a crash.`;
      const stored = stepAt('directory.durable', 'Sync', 'name', caption);
      return [
        moving('The sync stores the name', stored) ?? passage.stepAt('directory.sync', 'name'),
      ];
    }
    case 'cut': {
      const caption = sentence`The power fails. Restart to see whether any ${VOLATILE} data reached the disk.`;
      return [stepAt('power.cut', 'Power cut', 'memory', caption)];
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
  const motion = { phrase: 'Unsynced orders may be torn or lost', legs: [at], motionMs: 3200 };
  return { name: 'Restart', at: passage.end, code: at, focus: 'disk', caption, ...motion };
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
    : sentence`The file has ${size} bytes: ${durable} were already ${DURABLE}, and ${size - durable} remain by chance. Only a sync guarantees that data survives.`;
}
