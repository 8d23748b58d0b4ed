// Finds the Raft code that the reader has written in this browser.

import { progressOf } from '../../kit/exercise/progress.ts';
import { ProgressStorage } from '../../kit/exercise/progress-keeper.ts';
import { furthestOf, Versions } from '../versions.ts';
import { raftSteps } from './steps.ts';

export interface StepCode {
  readonly step: number;
  readonly code: string;
}

export interface SavedCode {
  /** The newest code that passed the furthest solved step. */
  readonly passed: StepCode | undefined;
  /** The draft of the furthest step that has one. It may be unfinished, or equal to `passed`. */
  readonly draft: StepCode | undefined;
}

/** Never rejects. Both fields are undefined if browser storage is unavailable. */
export async function savedRaftCode(): Promise<SavedCode> {
  const progress = new ProgressStorage(() => localStorage).read();
  const drafts = raftSteps.flatMap(({ number: step }) => {
    const code = progressOf(progress, `workshop/raft-step-${step}`).draft;
    return code === undefined ? [] : [{ step, code }];
  });
  return { passed: furthestOf(await new Versions('raft').all()), draft: drafts.at(-1) };
}
