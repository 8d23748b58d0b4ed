// Applies the reader's edits to a figure: loads the edited engine, searches it for a failure, and
// gives the player the run to show.

import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { type CodeEngine, type EditError, EditRejected, type Verdict } from '../protocol.ts';
import { Edit } from './edit.ts';

/** The progress or the outcome of the latest edit. */
export type Report =
  | Verdict
  | { readonly kind: 'searching'; readonly runs: number }
  | { readonly kind: 'not loaded'; readonly message: string };

export class Editing {
  readonly #player: AnyPlayer;
  readonly #original: CodeEngine;
  readonly #open: (text: string) => Promise<CodeEngine>;
  #applied: Edit | undefined = $state.raw();
  #report: Report | undefined = $state.raw();
  /** The text that the report is about. */
  #text: string | undefined = $state();
  #search: AbortController | undefined;

  constructor(
    player: AnyPlayer,
    original: CodeEngine,
    open: (text: string) => Promise<CodeEngine>,
  ) {
    this.#player = player;
    this.#original = original;
    this.#open = open;
  }

  /** The edit that the figure runs on. */
  get applied(): Edit | undefined {
    return this.#player.isEdited ? this.#applied : undefined;
  }
  get text(): string | undefined {
    return this.#text;
  }
  /** The search's report, unless the figure's own buttons have since exposed a fault. */
  get report(): Report | undefined {
    const report = this.#report;
    if (report?.kind !== 'failure' && report?.kind !== 'nothing found') return report;
    const { run } = this.#player;
    const { failure, error } = this.applied?.outcomeOf(run) ?? {};
    if (failure)
      return { kind: 'failure', runs: report.kind === 'failure' ? report.runs : 0, run, failure };
    return error ? { kind: 'error', runs: report.runs, error } : report;
  }
  get error(): EditError | undefined {
    return this.report?.kind === 'error' ? this.report.error : undefined;
  }

  /** Replaces any earlier edit. After an error, the figure runs on the original engine. */
  async apply(text: string): Promise<void> {
    this.restore();
    this.#search = new AbortController();
    const { signal } = this.#search;
    const report = (next: Report): void => {
      if (!signal.aborted) this.#report = next;
    };
    this.#text = text;
    this.#player.pause();
    report({ kind: 'searching', runs: 0 });
    try {
      const engine = await this.#open(text);
      if (signal.aborted) return engine.close();
      signal.addEventListener('abort', () => engine.close());
      const { history } = this.#player.run;
      const verdict = await engine.search(history, (runs) => report({ kind: 'searching', runs }));
      if (verdict.kind === 'error') return report(verdict);
      const edit = new Edit(this.#player.scenario, text, engine, this.#original);
      const run = await (verdict.kind === 'failure' ? edit.adopt(verdict) : edit.run(history));
      if (signal.aborted) return;
      this.#applied = edit;
      this.#player.useEdited(edit, run);
      report(verdict);
    } catch (error) {
      if (error instanceof EditRejected) report({ kind: 'error', runs: 0, error: error.fault });
      else report({ kind: 'not loaded', message: (error as Error).message });
    }
  }

  /** Stops any search, and returns the figure to the original engine and the reader's run on it. */
  restore(): void {
    this.#player.useOriginal();
    this.#search?.abort();
    this.#applied = undefined;
    this.#report = undefined;
    this.#text = undefined;
  }

  /** Discards the edit if the player has left it, as it does for a link or for Start over. */
  followPlayer(): void {
    if (this.#applied && !this.#player.isEdited) this.restore();
  }
}
