<script lang="ts">
// Prediction: how much more does a B-tree write for random keys? The answer comes from the figure's
// measurements.
import Prediction from '../../../exercise/Prediction.svelte';
import { both } from './scenario.ts';

interface Props {
  /** The ratio of B-tree to LSM bytes written. `cursor` is the point at which it is measured. */
  ratio: number;
  cursor: number;
}
let { ratio, cursor }: Props = $props();

function answer(): string {
  if (ratio < 1.5) return 'same';
  return ratio < 12 ? 'several' : 'fifty';
}
</script>

<Prediction
  id="b-tree/written-at-random"
  question="Both get the same keys in random order, eight at a time, and make each batch durable. How many bytes does the B-tree write for each byte that the log-structured tree writes?"
  choices={[
    {
      id: 'same',
      text: 'About one. The log-structured tree writes everything twice, to the log and to a table, and then merges it.',
      why: 'It does, and more than twice, but it only writes entries. The B-tree writes a whole page for each key that is alone in its leaf, and every page above it.',
    },
    {
      id: 'several',
      text: 'Several: pages are written for entries.',
      why: 'Eight keys in random order belong to about as many leaves. Each of these pages is written as a whole, and so are the branches above them. The other tree writes a log, a flush, and a merge now and then.',
    },
    {
      id: 'fifty',
      text: 'Fifty or so: every key rewrites a path from leaf to root.',
      why: 'With one key at a time and pages of 4 KiB it would be more like that. Here, eight keys share the pages above, and pages are small.',
    },
  ]}
  {answer}
  see={{ figure: both.id, cursor }}
/>
