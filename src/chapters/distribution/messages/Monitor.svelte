<script lang="ts">
// One server's view of C, drawn like a heart monitor: a spike for each heartbeat received, and a bar
// that compares the current silence with the timeout.
import { lettersText } from '../../../kit/text/nodes.ts';
import type { MessagesState } from './projection.ts';
import { suspectsOf } from './story.ts';
import { C } from './world.ts';

interface Props {
  state: MessagesState;
  nowTicks: number;
  by: number;
}
let { state: now, nowTicks, by }: Props = $props();

const WINDOW_MS = 400;

const spikes = $derived(
  now.cluster.network.messages
    .filter(({ from, to, fate }) => from === C && to === by && fate === 'delivered')
    .map(({ endedAtTicks = 0 }) => `M${endedAtTicks / 1000 - 14} 34l5-28l6 38l3-10`)
    .join(''),
);
const heardTicks = $derived(now.opinions.find((one) => one.by === by && one.of === C)?.heardTicks);
const silentTicks = $derived(Math.max(0, nowTicks - (heardTicks ?? nowTicks)));
const suspects = $derived(suspectsOf(now, by));
const isSuspected = $derived(suspects.includes(C));
</script>

<div class="monitor" data-suspected={isSuspected ? '' : undefined}>
  <p>Heard from C</p>
  <svg viewBox="0 0 {WINDOW_MS} 48" preserveAspectRatio="none" aria-hidden="true">
    <path d="M0 34H{WINDOW_MS}" />
    <path d={spikes} transform="translate({(WINDOW_MS - nowTicks / 1000).toFixed(1)})" />
  </svg>
  <div class="bar">
    <span
      class="ui-fill"
      style:transform="scaleX({Math.min(1, silentTicks / now.timeoutTicks).toFixed(2)})"
    ></span>
  </div>
  <p class="scale ui-spread">
    <span>silence</span><span>timeout {now.timeoutTicks / 1000} ms</span>
  </p>
  <p><b>{isSuspected ? `Suspects ${lettersText(suspects)}` : 'Trusts C'}</b></p>
</div>

<style>
.monitor {
  width: calc(47cqw - 12px);
  padding: var(--space-1);
}

[data-suspected] {
  background: var(--c-corrupt-wash);
}

b {
  font-size: 1.15em;
}

svg {
  width: 100%;
  height: 3em;
}

path {
  fill: none;
  stroke: var(--n-3);
  stroke-width: 2;
  stroke-linejoin: round;
}

.bar {
  height: 8px;
  margin-block-start: var(--space-1);
  background: var(--line);
  border-inline-end: 2px solid var(--ink);
}

.bar span {
  background: var(--ink-soft);
}

[data-suspected] .bar span {
  background: var(--c-corrupt);
}

.scale {
  --gap: 0;

  font-size: var(--text-min);
}
</style>
