<script lang="ts">
// The power cord of the hero figure, and the button that cuts and restores the power.
import Icon from '../../../kit/ui/Icon.svelte';
import type { CrashState } from './projection.ts';

interface Act {
  unavailable: string | undefined;
  press: () => void;
}
let { state, cut, restart }: { state: CrashState; cut: Act; restart: Act } = $props();

const off = $derived(state.phase === 'off');
</script>

<section class="power" aria-label="Power">
  <svg viewBox="0 0 168 120" aria-hidden="true" data-off={off ? '' : undefined}>
    <!-- The wall outlet. -->
    <path class="plate" d="M122 20h44v56h-44z" />
    <path class="hole" d="M136 40h16M136 56h16" />
    <path class="cord" data-end="in" d="M0 34C46 34 20 100 62 92C92 86 70 48 98 48" />
    <path class="cord" data-end="out" d="M0 34C34 34 8 104 44 106C66 107 62 92 72 86" />
    <g class="plug" data-moves>
      <path class="body" d="M98 36h18v24H98z" />
      <path class="pin" d="M116 40h18M116 56h18" />
    </g>
  </svg>
  {#if off}
    <button class="action big" type="button" onclick={restart.press}>
      <Icon name="restart" size={22} />Turn it on again
    </button>
  {:else}
    <button
      class="action big"
      data-kind="fault"
      type="button"
      disabled={cut.unavailable !== undefined}
      title={cut.unavailable}
      onclick={cut.press}
    >
      <Icon name="crash" size={22} />Cut the power
    </button>
  {/if}
</section>

<style>
.power {
  display: grid;
  align-content: start;
  gap: var(--space-4);
}

svg {
  width: 100%;
  overflow: visible;
}

.plate {
  fill: var(--surface);
  stroke: var(--ink);
  stroke-width: 2;
}

.hole {
  stroke: var(--ink);
  stroke-width: 5;
}

.cord {
  fill: none;
  stroke: var(--ink);
  stroke-width: 4;
}

.pin {
  stroke: var(--ink);
  stroke-width: 4;
}

.body {
  fill: var(--ink);
}

[data-off] .plug {
  transform: translate(-32px, 66px) rotate(-24deg);
}

svg:not([data-off]) [data-end='out'],
[data-off] [data-end='in'] {
  opacity: 0;
}

.big {
  justify-content: center;
  min-height: 4rem;
  margin-inline-start: var(--space-4);
  padding-inline-end: var(--space-3);
  font-size: 1.0625rem;
  line-height: 1.2;
  text-align: start;
}

@container figure (width < 52rem) {
  .power {
    grid-template-columns: 6rem 1fr;
    align-items: center;
    gap: 0;
  }
}
</style>
