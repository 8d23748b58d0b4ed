// The steps of the damage figure, and the descriptions of its events.

import type { RepairedFile } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import type { DamageState } from './damage-projection.ts';
import type { DamageAction, DamageEvent, Reading } from './damage-world.ts';

const FOCUS: Partial<Record<DamageAction['do'], string>> = {
  read: 'reading',
  checkpoint: 'backup',
};

export function narrate(passage: Passage<DamageAction, DamageState, DamageEvent>): StepDrafts {
  const { action, entries, after } = passage;
  const last = entries.at(-1);
  if (!last) return [{ caption: 'Nothing changes.' }];
  if (action.do === 'begin')
    return [{ caption: 'The client writes four tables and a log.', focus: 'database' }];
  const files = 'file' in action ? [action.file] : after.problems.map(({ file }) => file);
  const focus = FOCUS[action.do] ?? (files.length > 0 ? files : 'database');
  const blindSpot = action.do === 'verify' ? unnoticed(after) : undefined;
  return [
    ...(action.do === 'checkpoint' ? entries : [last]).map((at) => passage.stepAt(at, focus)),
    blindSpot && { caption: blindSpot, focus: after.damaged },
  ];
}

export const DAMAGE_EVENTS: Descriptions<DamageEvent> = {
  'client.write': ({ keys, copying }) =>
    copying
      ? `The client writes ${keys} keys while the checkpoint is running. The checkpoint won’t include them.`
      : `The client writes ${keys} keys.`,
  'client.checkpoint': ({ report: { copiedTables, copiedBytes, keptTables }, behind }) =>
    `The checkpoint is complete. It copied ${copiedTables} tables (${copiedBytes} bytes), reused ${keptTables}, and is already ${behind} writes behind.`,
  'client.damage': ({ how, file }) =>
    how === 'rot'
      ? sentence`A bit in the middle of ${code(file)} is ${{ concept: 'corrupt', text: 'flipped' }}. Nothing has detected the corruption yet.`
      : sentence`${code(file)} is ${{ concept: 'lost', text: 'deleted' }} by mistake.`,
  'client.read': ({ reading }) => readText(reading),
  'client.verify': ({ report }) => verifyText(report.problems, report.entries),
  'client.repair': ({ report }) => repairText(report.files, report.entries),
  'client.restore': ({ files }) =>
    `The ${files} files from the backup replace the database’s files.`,
  'client.refused': (error) => sentence`The store rejects the request: ${code(error.code)}.`,
};

function readText({ right, older, missing, refused, code }: Reading): Caption {
  const all = right + older + missing + refused;
  if (refused === all && all > 0) return ['The store fails to open: ', { code }, '.'];
  if (right === all) return [`All ${all} keys read back correctly.`];
  const parts = [`${right} of ${all} keys are correct`];
  if (older > 0) parts.push(`${older} have an older value`);
  if (missing > 0) parts.push(`${missing} are missing`);
  if (refused > 0) parts.push(`${refused} fail with an error`);
  return [`${parts.join(', ')}.`];
}

function verifyText(problems: DamageState['problems'], entries: number): Caption {
  if (problems.length === 0)
    return [
      `Verification read every byte, including ${entries} table entries, and found no problems.`,
    ];
  return [
    'Verification reads every byte, and finds ',
    { concept: 'corrupt', text: plural(problems.length, 'problem') },
    ` in ${filesText(problems.map(({ file }) => file))}.`,
  ];
}

/** Explains why verification cannot detect damage to the newest log. */
function unnoticed({ damaged, here, problems }: DamageState): Caption | undefined {
  const log = damaged.find((file) => file.endsWith('.wal'));
  if (log === undefined || problems.length > 0) return undefined;
  return here.some(({ name }) => name === log)
    ? ['The end of ', { code: log }, ' is unreadable, but that looks like an ordinary torn write.']
    : sentence`The loss of ${code(log)} goes undetected, because no file references the newest log.`;
}

function repairText(files: readonly RepairedFile[], entries: number): Caption {
  const bad = files.filter(({ state }) => state !== 'sound').map(({ name }) => name);
  return [
    bad.length === 0
      ? `Repair recovered everything and wrote ${entries} entries to one table.`
      : `Repair rebuilt the database as one table of ${entries} entries, without the unreadable data of ${filesText(bad)}.`,
  ];
}

function filesText(files: readonly string[]): string {
  const names = [...new Set(files)];
  return names.length > 2 ? `${names.length} files` : listText(names) || 'the directory';
}
