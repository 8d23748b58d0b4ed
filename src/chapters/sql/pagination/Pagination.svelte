<script lang="ts">
// Figure: the keys that OFFSET and a cursor read for the same page.
import Figure from '../../../kit/ui/Figure.svelte';
import Lane from './Lane.svelte';
import { pagination } from './scenario.ts';
import { METHODS } from './world.ts';
</script>

<Figure scenario={pagination} question="What is on the next page?" storyPresses={2}>
  {#snippet stage({ state, between })}
    <div class="ui-stack" style:--gap="var(--space-4)">
      {#each METHODS as method (method)}<Lane
          {method}
          state={between?.after ?? state}
          {between}
        />{/each}
    </div>
  {/snippet}
</Figure>
