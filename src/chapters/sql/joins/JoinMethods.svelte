<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { joinMethods } from './methods-scenario.ts';

await prepare(joinMethods);
</script>

<script lang="ts">
// Figure: the pairs of rows that each join method tries.
import QueryFigure from '../../../systems/sql/draw/query/QueryFigure.svelte';
</script>

<QueryFigure
  scenario={joinMethods}
  question="How does a join find its matches?"
  storyPresses={3}
  tally={{
    title: 'Pairs tried',
    cost: 'pairs',
    names: { loop: 'Loop', hash: 'Hash', lookup: 'Lookup' },
  }}
/>
