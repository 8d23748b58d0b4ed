// The configuration that distinguishes one workshop's steps from the other's. Step.svelte and
// raft/RaftStep.svelte each define one, so that a page loads only its own workshop's solutions.

import type { Snippet } from 'svelte';
import type { Caption } from '../kit/text/caption.ts';
import type { KnownName } from '../tools/runner/known-names.ts';
import type { ReplayLoader } from '../tools/runner/replay-loader.ts';
import type { WorkshopStep } from './steps.ts';
import type { WorkshopName } from './versions.ts';

export interface Workshop {
  readonly name: WorkshopName;
  /** A step's exercise ID is this prefix followed by the step number. It must never change. */
  readonly idPrefix: string;
  /** The subject of each step's title, such as "Your store". */
  readonly subject: string;
  readonly steps: readonly WorkshopStep[];
  /** The page that follows the last step. */
  readonly ending: Pick<WorkshopStep, 'slug' | 'title'>;
  /** Returns a step's solution. Step 0 is the starter code. */
  readonly solutionOf: (step: number) => string;
  /** Creates the worker that judges a step. */
  readonly worker: (step: number) => Worker;
  /** The time limit for judging a step. */
  readonly limitMs: number;
  /** The API available to the reader's code. */
  readonly names: readonly KnownName[];
  /** The page to consult in any step. Its path is relative to the site's base. */
  readonly reference: { readonly title: string; readonly path: string };
  /** Loads the figure that shows a failure's `replay`. */
  readonly replayFigure?: ReplayLoader;
}

/** The props that a page passes to a step. */
export interface StepProps {
  /** The 1-based step number. */
  number: number;
  hints?: readonly (Caption | string)[];
  /** The task description. */
  children?: Snippet | undefined;
}
