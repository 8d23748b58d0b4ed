// Summarizes a recorded run in a few steps: the last call that wrote before the fault, the fault, the
// call that exposes it, and the failure message.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/text/concepts.ts';
import { plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import type { ProgramEvent } from '../recorded-run.ts';
import type { RunEvent, RunState } from './projection.ts';

type Entry = Recorded<RunEvent>;

const FAULTS = ['power.cut', 'disk.rot', 'disk.error'];

export const PROGRAM_EVENTS: Descriptions<ProgramEvent, RunState> = {
  'program.start': (_, { state }) =>
    state.starts === 1
      ? 'Your program starts. The disk is empty.'
      : 'Your program restarts with only the data on disk.',
  'program.call': ({ call }) => sentence`${code(call)} is called.`,
  'program.return': ({ call, value }) => sentence`${code(call)} returns ${code(value)}.`,
  'program.throw': ({ call, message }) => sentence`${code(call)} throws: ${message}`,
  'program.log': ({ text }, { state }) => sentence`${code(state.call)} prints ${code(text)}`,
  'program.mute': ({ scope }) => `The remaining output of this ${scope} is omitted.`,
  'program.wrong': ({ message }) => message,
};

export function narrate(passage: Passage<unknown, RunState, RunEvent>): StepDrafts {
  const { entries } = passage;
  const last = (types: readonly string[], after = -1, before = passage.end) =>
    entries.findLast(
      ({ event, index }) => types.includes(event.type) && after < index && index < before,
    );
  const stepAt = (at: Entry): StepDraft => ({
    at,
    motionMs: 0, // nothing travels, and the program's other events are not part of the summary
    caption: sentenceOf(at.event, passage.stateAfter(at)) ?? passage.describe(at),
    focus: at.event.line === undefined ? 'files' : 'source',
  });

  const fault = last(FAULTS);
  const restart = last(['program.start'], fault?.index ?? 0);
  const write = last(['file.append', 'file.delete'], -1, (fault ?? restart)?.index);
  const damage = passage.all('power.file').findLast(({ event, index }) => {
    const isLost = event.sectors.some(({ fate }) => fate !== 'kept');
    return (
      index > (fault?.index ?? 0) && (isLost || ['vanished', 'returned'].includes(event.outcome))
    );
  });
  const result = last(['program.return', 'program.throw'], (restart ?? fault ?? write)?.index);
  const story = [write, fault, damage ?? restart, result].filter((entry) => entry !== undefined);
  const verdict = entries.at(-1);
  return [...story.sort((a, b) => a.index - b.index).map(stepAt), verdict && stepAt(verdict)];
}

/** Returns the sentence of a write or a power cut, which relates it to the reader's call. */
function sentenceOf(event: RunEvent, state: RunState): Caption | undefined {
  const call = code(state.call);
  if (event.type === 'file.append')
    return sentence`${call} appends ${plural(event.bytes.length, 'byte')} to ${code(event.file)}. The data is ${VOLATILE}.`;
  if (event.type === 'file.delete')
    return sentence`${call} deletes ${code(event.file)}. Until the directory is synced, a power cut can undo the deletion.`;
  if (event.type !== 'power.cut') return undefined;
  // A power cut that has a line number interrupted a call.
  const during = event.line === undefined ? '' : sentence` during ${call}`;
  return sentence`The power fails${during}. ${unsyncedText(state)}`;
}

/** Describes what a power cut may lose. */
function unsyncedText({ files: { files }, deleted }: RunState): Caption {
  const created = files.filter(({ named }) => named === 'volatile').map(({ name }) => name);
  if (created.length > 0)
    return sentence`The directory was not synced, so ${code(created.join(', '))} may be lost.`;
  const volatileBytes = files
    .flatMap(({ segments }) => segments)
    .filter(({ state }) => state === 'volatile' || state === 'asked')
    .reduce((sum, { size }) => sum + size, 0);
  if (volatileBytes > 0)
    return sentence`${plural(volatileBytes, 'byte was', 'bytes were')} ${VOLATILE}.`;
  return deleted.length > 0
    ? sentence`The directory was not synced, so ${code(deleted.join(', '))} may reappear after being deleted.`
    : sentence`All bytes were ${DURABLE}.`;
}
