<script lang="ts" module>
import type { AnyAction } from '../../play/scenario.ts';

export interface Button<A extends AnyAction = AnyAction> {
  readonly label: string;
  /** An action to apply, or a function that moves the cursor. */
  readonly action: A | (() => void);
  readonly kind?: 'fault' | undefined;
  /** The reason that the button is disabled. */
  readonly unavailable?: string | undefined;
}
</script>

<script lang="ts">
// A row of action buttons inside a stage, for figures whose tabs offer different actions.
import type { AnyPlayer } from '../../play/player.svelte.ts';

let { player, buttons }: { player: AnyPlayer; buttons: readonly Button[] } = $props();
</script>

<div class="figure-actions" role="group" aria-label="Actions">
  <!-- Keyed by position, so a pressed button keeps the focus even if its label changes. -->
  {#each buttons as { label, action, kind, unavailable }, place (place)}
    {@const reason = unavailable ?? (typeof action === 'function' ? undefined : player.ended)}
    <button
      class="action"
      type="button"
      data-kind={kind}
      disabled={reason !== undefined}
      title={reason}
      onclick={() => (typeof action === 'function' ? action() : player.act(action))}>{label}</button
    >
  {/each}
</div>

<style>
  .figure-actions {
    justify-content: center;
    padding: var(--space-2) 0 0;
  }
</style>
