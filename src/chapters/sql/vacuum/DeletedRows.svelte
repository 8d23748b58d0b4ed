<script lang="ts">
// Figure: the pages of a PostgreSQL table after DELETE, VACUUM and VACUUM FULL.
import Figure from '../../../kit/ui/Figure.svelte';
import { deletedRows, PAGES_MOST } from './deletes-scenario.ts';
import FileMap from './FileMap.svelte';
</script>

<Figure
  scenario={deletedRows}
  question="When does the file shrink?"
  storyPresses={4}
  stageHeight="8rem"
  hasCode={false}
>
  {#snippet stage({ state })}
    <FileMap heap={state.heap} room={PAGES_MOST} />
  {/snippet}
</Figure>
