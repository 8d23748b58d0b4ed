<script lang="ts">
// The stage of the isolation figures: the programs' steps, and the invariant that they must preserve.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { showWith } from '../../../kit/play/settings.ts';
import Calendar from './Calendar.svelte';
import Cycle from './Cycle.svelte';
import { exampleOf } from './examples.ts';
import Lanes from './Lanes.svelte';
import { type IsolationScenario, isolation } from './scenario.ts';
import Ward from './Ward.svelte';

let { player }: { player: PlayerOf<IsolationScenario> } = $props();

// The first event names the example, which the drawing needs at every position.
const now = $derived(player.stateAt(Math.max(player.cursor, 1)));
const { plan, finding, verdict } = $derived(now);
const hasWard = $derived(player.scenario.id === isolation.id && plan.story === 'Write skew');
const hasCalendar = $derived(plan.story === 'Phantom');
const status = $derived(finding === undefined ? 'pending' : finding.holds ? 'holds' : 'broken');
</script>

<div class="stage ui-stack">
  <Lanes {now} leg={player.leg} onreorder={(order) => showWith(player, { order })} />
  <div class={['ui-stack', { result: !hasWard }]}>
    <div class="rule" data-rule={status} data-part="rule">
      <p class="ui-spread">
        <b>Rule: {exampleOf(plan.story).rule}</b>
        <b class="ui-mono status">{status}</b>
      </p>
      {#if hasWard}<Ward state={now} {...player.leg} />
      {:else if hasCalendar}<Calendar state={now} />
      {:else}<p>{finding?.found}&nbsp;</p>{/if}
    </div>
    {#if !hasWard && verdict?.anomaly}<div class={{ 'wide-only': hasCalendar }}>
        <Cycle cycle={verdict.anomaly.cycle} />
      </div>{/if}
  </div>
</div>

<style>
.stage {
  --lanes-height: min(var(--stage-room, 100rem) - 10.625rem, 16.5rem);
}

/* Reserves the height of the cycle. */
.result {
  min-height: 8.75rem;
}

@container figure (width >= 40rem) {
  .stage {
    --lanes-height: min(var(--stage-room, 100rem) - 2.5rem, 21rem);
    --edge-height: 3.5rem;
    grid-template-columns: minmax(0, 1fr) 16.5rem;
    gap: var(--space-4);
  }
}

/* A narrow figure has no room for both the calendar and the cycle. */
@container figure (width < 40rem) {
  .wide-only {
    display: none;
  }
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
  color: var(--status);
}
</style>
