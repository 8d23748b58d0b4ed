// Scenario: a PostgreSQL table keeps its size after a DELETE, and after VACUUM too. It replays a
// recording (replay.ts).

import recorded from '../../../../content/recorded/vacuum/deletes.json' with { type: 'json' };
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { counted, grouped } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { fileSize } from './format.ts';
import {
  buttonsOf,
  type HeapState,
  heapAfter,
  type Recording,
  type Replay,
  replaying,
  type StatementEvent,
} from './replay.ts';
import { DELETES, type DeleteName, NEW_ROWS, OLD_ROWS, ROWS } from './scripts.ts';

type Action = { readonly do: DeleteName };
type State = HeapState<DeleteName>;
type Event = StatementEvent<DeleteName>;

const recording = recorded as Recording;
export const PAGES_MOST: number = heapAfter(recording, ['delete', 'insert']).pages;

const NAMES: readonly DeleteName[] = ['delete', 'vacuum', 'insert', 'vacuum-full'];

export const deletedRows = defineScenario<Replay<DeleteName>, Action, State, Event>({
  id: 'deleted-rows',
  actions: {
    delete: `Delete ${OLD_ROWS} rows`,
    vacuum: 'Run VACUUM',
    insert: `Insert ${NEW_ROWS} rows`,
    'vacuum-full': 'Run VACUUM FULL',
  },
  ...replaying(DELETES, recording),
  buttons({ done }) {
    const next = NAMES.find((name) => !DELETES.refusal(name, done));
    return buttonsOf(DELETES, done, NAMES, next);
  },
  prompt: `This table has ${grouped(ROWS)} rows, and each box is one page. Delete the oldest ${OLD_ROWS} rows, and watch the size of the file.`,
  narrate,
});

function narrate({ action, before, after }: Passage<Action, State, Event>): StepDrafts {
  const { pages, counts } = after.heap;
  const growth = pages - before.heap.pages;
  const room =
    counts.dead > 0 ? 'The dead versions still occupy their pages' : 'The file had no free space';
  const captions = {
    delete: sentence`${code('DELETE')} only sets the ${code('xmax')} of ${counted(counts.dead, 'row')}. The file still has ${fileSize(pages)}.`,
    vacuum: `VACUUM removes ${counted(before.heap.counts.dead, 'dead version')}, but the file still has ${counted(pages, 'page')}, because its last page is in use.`,
    insert:
      growth > 0
        ? `${room}, so the new rows add ${counted(growth, 'page')}.`
        : `The new rows reuse the space that VACUUM freed, so the file stays at ${counted(pages, 'page')}.`,
    'vacuum-full': `VACUUM FULL copies the ${counted(counts.live, 'live row')} to a new file of ${fileSize(pages)}. It blocks reads and writes until it ends.`,
  };
  return [
    { caption: DELETES.refusal(action.do, before.done) ?? captions[action.do], focus: 'file' },
  ];
}
