<script lang="ts">
// A picture of the pending requests, one square each: in flight, or waiting for a connection.
import { type LoadState, p99Of, shortMs } from './scenario.ts';

interface Props {
  state: LoadState;
  /** The target for p99 latency. */
  limitMs?: number;
}
let { state: now, limitMs }: Props = $props();

/** More squares than fit in the picture. */
const SQUARES_MAX = 420;
const p99 = $derived(p99Of(now));
</script>

<div class="ui-stack" style:--gap="var(--space-1)">
  <dl class="sums" data-part="totals" data-bare>
    <div>
      <dt>completed</dt>
      <dd>{now.answers.length}</dd>
    </div>
    <div>
      <dt>rejected</dt>
      <dd>{now.refused}</dd>
    </div>
    <div>
      <dt>p99</dt>
      <dd class={{ 'ui-bad': p99 > (limitMs ?? p99) }}>{p99 > 0 ? shortMs(p99) : '–'}</dd>
    </div>
  </dl>
  <div class="ui-spread" data-part="connections">
    <p><b>{now.sent}</b> of {now.setup.connections} connections busy</p>
    <div class="squares" aria-hidden="true">
      {#each { length: now.setup.connections }, i}<i class={{ idle: i >= now.sent }}></i>{/each}
    </div>
  </div>
  <div data-part="queue">
    <p>
      <b>{now.waiting}</b> in the queue{#if now.waiting > 0}; the oldest has waited <b>
          {shortMs(now.oldestMs)}
        </b>{/if}
    </p>
    <div class="squares waiting" aria-hidden="true">
      {#each { length: Math.min(now.waiting, SQUARES_MAX) }}<i></i>{/each}
    </div>
  </div>
</div>

<style>
.sums {
  column-gap: var(--space-3);
  margin: 0 0 var(--space-1);
  font-size: var(--text-label);
}

.squares {
  --square: clamp(6px, 1.2cqw, 12px);
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
  align-content: start;
}

.waiting {
  --tone: var(--c-current);
  height: calc(var(--rows, 7) * (var(--square) + 2px) + 4px);
  padding: 3px;
  overflow: hidden;
  background: var(--band);
}

i {
  width: var(--square);
  height: var(--square);
  background: var(--tone, var(--s-replicated));
}

.idle {
  background: var(--line);
}

@container figure (width >= 40rem) {
  .waiting {
    --rows: 14;
  }
}
</style>
