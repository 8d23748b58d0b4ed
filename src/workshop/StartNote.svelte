<script lang="ts">
// States whose code a workshop step starts from, and offers the reader's unfinished code if the step
// starts from the supplied solution.
interface Props {
  /** The number of the previous step. */
  before: number;
  origin: 'draft' | 'own code' | 'solution';
  /** Set if the reader has code for the previous step that has not passed. */
  onunfinished: (() => void) | undefined;
}
let { before, origin, onunfinished }: Props = $props();
</script>

<div class="ui-row ui-panel" data-origin={origin}>
  <p>
    {#if origin === 'draft'}
      The editor opened your saved draft of this step.
    {:else if origin === 'own code'}
      This step starts from your code that passed step {before}.
    {:else}
      This step starts from the supplied solution to step {before}, not from your own code.
    {/if}
  </p>
  {#if onunfinished}
    <button class="action" type="button" onclick={onunfinished}>
      My unfinished code from step {before}
    </button>
  {/if}
</div>

<style>
[data-origin='solution'] {
  font-weight: 600;
}

p {
  flex: 1 1 16rem;
}
</style>
