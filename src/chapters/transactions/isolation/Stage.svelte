<script lang="ts">
// The stage of the isolation figures: the programs' steps, and the invariant that they must preserve.
import type { Snippet } from 'svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { exampleOf } from './examples.ts';
import Lanes from './Lanes.svelte';
import type { IsolationScenario } from './scenario.ts';

interface Props {
  player: PlayerOf<IsolationScenario>;
  /** A drawing of the outcome, which replaces its text. */
  drawing?: Snippet | undefined;
  /** Shown below the invariant. */
  children?: Snippet;
}
let { player, drawing, children }: Props = $props();

const { plan, finding } = $derived(player.state);
const status = $derived(finding === undefined ? 'pending' : finding.holds ? 'holds' : 'broken');
</script>

<div class="ui-columns">
  <Lanes {player} />
  <div class="ui-stack result">
    <div class="rule" data-rule={status} data-part="rule">
      <p class="ui-spread">
        <b>Rule: {exampleOf(plan.story).rule}</b>
        <b class="ui-mono status">{status}</b>
      </p>
      {#if drawing}{@render drawing()}{:else}<p class="ui-note">{finding?.found}&nbsp;</p>{/if}
    </div>
    {@render children?.()}
  </div>
</div>

<style>
.result {
  align-self: center;
}

.rule {
  --status: var(--ink-soft);
  padding: var(--space-1) var(--space-3);
  border: 2px solid var(--status);
}

[data-rule='pending'] {
  border-style: dashed;
}

[data-rule='holds'] {
  --status: var(--s-committed);
}

[data-rule='broken'] {
  --status: var(--c-corrupt);
  background: var(--c-corrupt-wash);
}

.status {
  min-width: 7ch;
  text-align: end;
  color: var(--status);
}
</style>
