// The protocol between the page and the worker, and the worker's side of it. The page sends one
// command at a time, and each command has one response.
//
//     open ─> update      seek, act ─> update      explain ─> explanation

import type { ActionMark } from '../../../../kit/play/live-player.svelte.ts';
import type { Program } from '../../../../tools/runner/harness.ts';
import { failureOf } from '../../judge/failure.ts';
import type { Property, Replay } from '../../judge/replay.ts';
import type { ClusterView } from './cluster-view.ts';
import { type Frame, LiveRun } from './live-run.ts';
import { type Action, OPENING_MS } from './setup.ts';

export type Command =
  /** `text` is the reader's code as transformed by `programText`. */
  | { readonly do: 'open'; readonly text: string; readonly servers: number }
  /** Moves the run forward or backward. */
  | { readonly do: 'seek'; readonly toMs: number }
  | { readonly do: 'act'; readonly action: Action }
  /** Shrinks the run that ended in a violation. */
  | { readonly do: 'explain' };

export interface Update {
  readonly kind: 'update';
  readonly nowMs: number;
  /** Undefined if the view has not changed. */
  readonly view: ClusterView | undefined;
  /** The frames since the previous update. */
  readonly frames: readonly Frame[];
  readonly marks: readonly ActionMark[];
  readonly violated: Property | undefined;
  readonly limit: string | undefined;
}

export interface Explanation {
  readonly kind: 'explanation';
  readonly message: string;
  readonly line: number | undefined;
  readonly replay: Replay;
}

export type Response = Update | Explanation | { readonly kind: 'failed'; readonly message: string };

export class Session {
  readonly #load: (text: string) => Promise<Program>;
  #program: Program | undefined;
  #run: LiveRun | undefined;
  #sentView: ClusterView | undefined;

  constructor(load: (text: string) => Promise<Program>) {
    this.#load = load;
  }

  async respond(command: Command): Promise<Response> {
    if (command.do === 'open') {
      this.#program = await this.#load(command.text);
      this.#run = new LiveRun(this.#program, command.servers);
      this.#run.advanceTo(OPENING_MS);
    }
    const [program, run] = [this.#program, this.#run];
    if (program === undefined || run === undefined) throw new Error('No run is open.');
    if (command.do === 'explain') return explanationOf(program, run);
    if (command.do === 'act') run.act(command.action);
    if (command.do === 'seek' && command.toMs >= run.nowMs) run.advanceTo(command.toMs);
    else if (command.do === 'seek') this.#run = run.rewoundTo(command.toMs);
    return this.#updateOf(this.#run ?? run);
  }

  #updateOf(run: LiveRun): Update {
    const { nowMs, marks, violation, limit } = run;
    const view = run.view === this.#sentView ? undefined : run.view;
    this.#sentView = run.view;
    const violated = violation?.property;
    return { kind: 'update', nowMs, view, frames: run.takeFrames(), marks, violated, limit };
  }
}

function explanationOf(program: Program, { recording, violation }: LiveRun): Explanation {
  if (violation === undefined) throw new Error('The run has no violation.');
  const { message, line, replay } = failureOf(program, recording, violation);
  return { kind: 'explanation', message, line, replay };
}
