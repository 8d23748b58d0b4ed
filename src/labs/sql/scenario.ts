// The lab's scenario. The player reruns a history after every press, which would reload 10,000 rows
// on the main thread. This scenario therefore replays events that the simulator has already produced.
//
//     press ──► LabPlayer ──► worker: Simulator ──► Recording ──► this scenario ──► the drawing

import type { Mark, Scenario } from '../../kit/play/scenario.ts';
import { type LabAction, parseAction } from './actions.ts';
import { captionOf } from './captions.ts';
import type { LabEvent } from './events.ts';
import { SEED } from './sample.ts';
import { INITIAL, type LabState, project } from './state.ts';
import { narrate } from './story.ts';

/** The events of the opening or of an action, and the recordings of the actions that followed. */
export class Recording {
  events: readonly LabEvent[];
  readonly #next = new Map<string, Recording>();

  constructor(events: readonly LabEvent[]) {
    this.events = events;
  }

  after(action: LabAction): Recording | undefined {
    return this.#next.get(JSON.stringify(action));
  }

  /**
   * Records a history that starts here. `events` has one list for each of the last actions, and the
   * earlier actions keep their recordings.
   */
  add(actions: readonly LabAction[], events: readonly (readonly LabEvent[])[]): void {
    const skipped = actions.length - events.length;
    let at: Recording = this;
    for (const [index, action] of actions.entries()) {
      const next = at.after(action) ?? new Recording([]);
      next.events = events[index - skipped] ?? next.events;
      at.#next.set(JSON.stringify(action), next);
      at = next;
    }
  }
}

export interface Replay {
  at: Recording;
  readonly trace: (event: LabEvent) => void;
}

export function sqlLab(opening: Recording): Scenario<Replay, LabAction, LabState, LabEvent> {
  return {
    id: 'sql-lab',
    version: 1,
    seed: SEED,
    script: [],
    create({ trace }) {
      for (const event of opening.events) trace(event);
      return { at: opening, trace };
    },
    apply(replay, action) {
      const next = replay.at.after(action);
      if (next === undefined) throw new Error('The simulator has not run this action.');
      replay.at = next;
      for (const event of next.events) replay.trace(event);
    },
    initial: INITIAL,
    project,
    opening: ['The cluster has not started yet.'],
    prompt: () => [
      'A lookup by primary key reads one key. Run a slow query, and count the keys that it reads.',
    ],
    prologue: (passage) => narrate(passage).slice(-1),
    narrate,
    caption: ({ event }, state) => captionOf(event, state),
    mark: ({ event }) => markOf(event),
    label: labelOf,
    buttons: () => [],
    parse: parseAction,
  };
}

function markOf(event: LabEvent): Mark | undefined {
  if (event.type === 'lab.crash') return { kind: 'crash', label: `server ${event.server} crashes` };
  if (event.type !== 'lab.result') return undefined;
  return event.outcome.failure
    ? { kind: 'error', label: 'a statement fails' }
    : { kind: 'sync', label: 'a statement ends' };
}

function labelOf(action: LabAction): string {
  switch (action.do) {
    case 'run':
      return `${action.who}: ${/\w+/.exec(action.text)?.[0].slice(0, 12) ?? 'statement'}`;
    case 'try':
      return 'Try an index';
    case 'open':
      return `Open ${action.name}`;
    case 'sample':
      return 'Open the sample';
    case 'import':
      return `Import ${action.table}`;
    case 'crash':
      return `Crash server ${action.server}`;
    case 'restart':
      return `Restart server ${action.server}`;
  }
}
