<script lang="ts" generics="A extends AnyAction">
// A row of action buttons inside a stage, for figures whose tabs offer different actions.
import type { AnyPlayer } from '../play/player.svelte.ts';
import type { AnyAction, ActionButton } from '../play/scenario.ts';

interface Props {
  player: AnyPlayer;
  /** Defaults to all of the scenario's offers. A `label` overrides the scenario's label. */
  buttons?: readonly (ActionButton<A> & { readonly label?: string })[];
}
let { player, buttons }: Props = $props();

const shown: NonNullable<Props['buttons']> = $derived(buttons ?? player.buttons);
</script>

<div class="actions" role="group" aria-label="Actions">
  <!-- Keyed by position, so a pressed button keeps the focus even if its label changes. -->
  {#each shown as { action, kind, label, unavailable = player.ended }, place (place)}
    <button
      class="action"
      type="button"
      data-kind={kind}
      disabled={unavailable !== undefined}
      title={unavailable}
      onclick={() => player.act(action)}>{label ?? player.scenario.label(action)}</button
    >
  {/each}
</div>

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-block-start: var(--space-3);
  }

  .action:not([data-kind='fault']) {
    padding-inline: var(--space-3);
  }

  @container figure (width < 40rem) {
    .action {
      flex: auto;
      justify-content: center;
    }
  }
</style>
