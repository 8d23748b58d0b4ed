// Summarizes a recorded run in a few steps: the last call that wrote before the fault, the fault, the
// call that exposes it, and the failure message.

import type { Recorded } from '../../engine.ts';
import type { Passage, StepDraft, StepDrafts } from '../../play/steps.ts';
import { caption } from './captions.ts';
import type { RunEvent, RunState } from './scenario.ts';

type Entry = Recorded<RunEvent>;

const FAULTS = ['power.cut', 'disk.rot', 'disk.error'];

export function narrate(passage: Passage<unknown, RunState, RunEvent>): StepDrafts {
  const { entries } = passage;
  const last = (types: readonly string[], after = -1, before = passage.end) =>
    entries.findLast(
      ({ event, index }) => types.includes(event.type) && after < index && index < before,
    );
  const stepAt = (at: Entry): StepDraft => ({
    at,
    caption: caption(at, passage.stateAfter(at)),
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
