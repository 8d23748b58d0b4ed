<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { joinSums } from './methods-scenario.ts';

await prepare(joinSums);
</script>

<script lang="ts">
// Figure: a join repeats a row, and a sum counts every copy.
import QueryFigure from '../../../systems/sql/draw/query/QueryFigure.svelte';
</script>

<QueryFigure scenario={joinSums} question="When is a sum too large?" storyPresses={2} />
