// The step in which recovery replays a log, for any figure that draws it with Replay.svelte.

import { type EngineEvent, type Recorded, text } from '../../kit/engine.ts';
import type { AnyEvent } from '../../kit/play/scenario.ts';
import type { Step, StepDraft } from '../../kit/play/steps.ts';
import { plural } from '../../kit/text/format.ts';
import type { Row } from './tables.ts';

const NAME = 'Replay';
const ENTRY_MS = 1100;
const REPLAY_MS_MAX = 5000;

/** @param inserts recovery's inserts into the memtable */
export function replayStep(inserts: readonly Recorded<unknown>[]): StepDraft | false {
  return (
    inserts.length > 0 && {
      name: NAME,
      phrase: 'Each valid record is applied again',
      caption: `Recovery replays ${plural(inserts.length, 'write')} from the log into memory, in order. It applies a record only if its checksum is valid.`,
      legs: inserts,
      at: inserts.at(-1),
      motionMs: Math.min(ENTRY_MS * inserts.length, REPLAY_MS_MAX),
      focus: 'memory',
    }
  );
}

interface Position {
  readonly between: { readonly step: Step } | undefined;
  readonly entry: Recorded<AnyEvent> | undefined;
}

/** Returns the entry that is rising from the log at a player's position, if any. */
export function risingAt({ between, entry }: Position): Row | undefined {
  const event = between?.step.name === NAME ? (entry?.event as EngineEvent) : undefined;
  if (event?.type !== 'memtable.insert') return undefined;
  const value = event.kind === 'delete' ? null : text(event.value);
  return { key: text(event.key), value, sequence: event.sequence };
}
