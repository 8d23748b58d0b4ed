<script lang="ts">
// Prediction: when is a tombstone dropped if an older snapshot is held? The answer comes from
// running the engine.
import Prediction from '../../../kit/exercise/Prediction.svelte';
import { run, scriptOf } from '../../../kit/play/history.ts';
import { showRun } from '../../../kit/play/show-run.ts';
import { retention } from './retention-scenario.ts';
import type { RetentionAction } from './retention-world.ts';

const steps: readonly RetentionAction[] = [
  { do: 'put', key: 'a' },
  { do: 'put', key: 'b' },
  { do: 'snapshot' },
  { do: 'delete', key: 'a' },
  { do: 'flush' },
  { do: 'compact', what: 'everything' },
];
const whole: readonly RetentionAction[] = [
  ...steps,
  { do: 'put', key: 'c' },
  { do: 'flush' },
  { do: 'release' },
  { do: 'compact', what: 'everything' },
];
const historyOf = (actions: readonly RetentionAction[]) => ({ ...scriptOf(retention), actions });

/** Reports, for each flush or compaction that processed the tombstone, whether it was kept. */
function deletesKept(): boolean[] {
  const { entries } = run(retention, historyOf(whole));
  return entries.flatMap(({ event }) =>
    event.type === 'keeper.ran'
      ? event.judged.filter(({ isDelete }) => isDelete).map(({ isKept }) => isKept)
      : [],
  );
}

function answer(): string {
  const [whileHeld, ...later] = deletesKept();
  if (whileHeld === false) return 'at-once';
  return later.at(-1) === false ? 'after-release' : 'never';
}
</script>

<Prediction
  id="compaction/tombstone"
  question="While a snapshot is held, key a is deleted and all tables are compacted into one run. What happens to the tombstone?"
  choices={[
    {
      id: 'at-once',
      text: 'It is dropped, because no older run can hold the key.',
      why: 'There is no older run, but the old value is kept in this run for the snapshot. Without the tombstone, every other reader would see that value too.',
    },
    {
      id: 'after-release',
      text: 'It is kept until a compaction after the snapshot is released.',
      why: 'The old value is kept for the snapshot, so the tombstone must hide it from other readers. After the snapshot is released, the next compaction drops both.',
    },
    {
      id: 'never',
      text: 'It is kept forever, because there is nothing left to merge it with.',
      why: 'It is kept for now, but its table is compacted again when newer data arrives or when you request a compaction.',
    },
  ]}
  {answer}
  onsee={() => showRun(retention.id, historyOf(whole))}
/>
