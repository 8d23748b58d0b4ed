<script lang="ts" generics="A">
// A button for each action available on the selected server or message.
interface Props {
  buttons: readonly {
    readonly label: string;
    /** The keyboard shortcut. */
    readonly key?: string | undefined;
    readonly action: A;
    readonly kind?: string | undefined;
    /** The reason that the action is currently unavailable. */
    readonly unavailable?: string | undefined;
  }[];
  act: (action: A) => void;
}
let { buttons, act }: Props = $props();
</script>

{#if buttons.length > 0}
  <div class="buttons">
    {#each buttons as { label, key, action, kind, unavailable } (key)}
      <button
        class="action"
        type="button"
        data-kind={kind}
        disabled={unavailable !== undefined}
        title={unavailable}
        aria-keyshortcuts={key}
        onclick={() => act(action)}
      >
        {label}
      </button>
    {/each}
  </div>
{/if}

<style>
.buttons {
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
