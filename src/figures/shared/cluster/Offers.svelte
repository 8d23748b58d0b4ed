<script lang="ts" generics="A">
// What may be done to the thing that is picked: a button each.
interface Props {
  offers: readonly {
    readonly label: string;
    /** On the keyboard. */
    readonly key?: string | undefined;
    readonly action: A;
    readonly kind?: string | undefined;
    /** Why not, if it can't be done now. */
    readonly unavailable?: string | undefined;
  }[];
  act: (action: A) => void;
}
let { offers, act }: Props = $props();
</script>

{#if offers.length > 0}
  <div class="offers">
    {#each offers as { label, key, action, kind, unavailable } (key)}
      <button
        class="action"
        type="button"
        data-kind={kind}
        disabled={unavailable !== undefined}
        title={unavailable}
        aria-keyshortcuts={key}
        onclick={() => act(action)}>{label}</button
      >
    {/each}
  </div>
{/if}

<style>
  .offers {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
  }

  .action {
    padding-inline: var(--space-3);
  }

  .action[data-kind='fault'] {
    padding-inline-start: 1.4rem;
  }
</style>
