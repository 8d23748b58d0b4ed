// Keeps the reader's statements and the editor's text across a reload of this browser tab. The lab
// only offers to run the statements again, because they can take minutes or need a file.

import { LAB_ACTIONS, type LabAction } from './actions.ts';
import { contains } from './replay.ts';

interface Work {
  readonly text: string;
  readonly actions: readonly LabAction[];
}

const KEY = 'ferrisdb:sql-lab:1';

export class SavedWork {
  /** The actions from before the reload, until the reader repeats or discards them. */
  earlier: readonly LabAction[] = $state.raw([]);

  /** Reads the saved work, and returns the editor's text. */
  load(): string | undefined {
    try {
      const { text, actions }: Work = JSON.parse(sessionStorage.getItem(KEY) ?? '');
      if (actions.every((action) => LAB_ACTIONS.parse(action))) this.earlier = actions;
      return typeof text === 'string' ? text : undefined;
    } catch {
      return undefined;
    }
  }

  /** Returns the actions from before the reload, unless the current run already has them. */
  missingFrom(current: readonly LabAction[]): readonly LabAction[] {
    return contains(current, this.earlier) ? [] : this.earlier;
  }

  save(work: Work): void {
    try {
      sessionStorage.setItem(KEY, JSON.stringify(work));
    } catch {
      // Storage is blocked or full. The lab works without it.
    }
  }
}
