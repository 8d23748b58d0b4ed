<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { memory } from './scenario.ts';

await prepare(memory);
</script>

<script lang="ts">
// Figure: what a sort, a top-N sort and an aggregation hold.
import QueryFigure from '../../../systems/sql/draw/query/QueryFigure.svelte';
</script>

<QueryFigure
  scenario={memory}
  question="What does a query hold in memory?"
  storyPresses={3}
  tally={{
    title: 'Most held',
    cost: 'held',
    names: { sort: 'Sort all', top: 'Largest 2', group: 'Groups' },
  }}
/>
