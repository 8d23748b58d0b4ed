<script lang="ts">
// Figure: the keys that OFFSET and a cursor read for the same page.

import Actions from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import Lane from './Lane.svelte';
import { pagination } from './scenario.ts';
import { METHODS, PAGES_MAX } from './world.ts';
</script>

<Figure
  scenario={pagination}
  question="What does the next page cost?"
  stageLabel="Pages"
  stageHeight="24rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    {@const isLast = player.state.pages.offset.length === PAGES_MAX}
    <div class="lanes">
      {#each METHODS as method (method)}<Lane {method} state={player.state} />{/each}
    </div>
    <Actions
      {player}
      buttons={player.buttons.map((button) =>
        isLast && button.action.do === 'next' ? { ...button, label: 'First page' } : button,
      )}
    />
  {/snippet}
</Figure>

<style>
.lanes {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-4);
}
</style>
