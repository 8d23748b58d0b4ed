<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { limits } from './scenario.ts';

await prepare(limits);
</script>

<script lang="ts">
// Figure: a limit stops a scan through a filter, but not through a sort.
import QueryFigure from '../../../systems/sql/draw/query/QueryFigure.svelte';
</script>

<QueryFigure
  scenario={limits}
  question="When does LIMIT stop a query early?"
  storyPresses={2}
  tally={{
    title: 'Orders read',
    cost: 'read',
    names: { limit: 'Any 2', top: 'Largest 2', filter: 'All' },
  }}
/>
