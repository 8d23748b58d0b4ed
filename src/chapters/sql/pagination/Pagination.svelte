<script lang="ts">
// Figure: the keys that OFFSET and a cursor read for the same page.
import Figure from '../../../kit/ui/Figure.svelte';
import Lane from './Lane.svelte';
import { pagination } from './scenario.ts';
import { METHODS } from './world.ts';
</script>

<Figure scenario={pagination} question="What is on the next page?" storyPresses={2}>
  {#snippet stage(player)}
    <div class="ui-stack" style:--gap="var(--space-4)">
      {#each METHODS as method (method)}<Lane {method} {player} />{/each}
    </div>
  {/snippet}
</Figure>
