<script lang="ts">
// An action button of a live figure. An unavailable button is not `disabled`, because it would lose
// the focus when a press makes it unavailable.
import type { HTMLButtonAttributes } from 'svelte/elements';

interface Props extends HTMLButtonAttributes {
  isAvailable: boolean;
  onpress: () => void;
}
let { isAvailable, onpress, children, ...attributes }: Props = $props();
</script>

<button
  class="action"
  type="button"
  aria-disabled={!isAvailable}
  onclick={() => isAvailable && onpress()}
  {...attributes}
>
  {@render children?.()}
</button>
