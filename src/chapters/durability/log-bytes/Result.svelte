<script lang="ts">
// The result of one recovery: the store's contents compared with what was written, or the error
// that prevented the store from opening.
import { resultOf } from './outcome.ts';
import type { LogState, RecoveryState } from './projection.ts';

let { log, recovery }: { log: LogState; recovery: RecoveryState } = $props();

const rows = $derived(resultOf(recovery, log));
const verb = $derived(recovery.phase === 'refused' ? 'refuses' : 'recovers');
</script>

<div class="result ui-panel ui-break" role="group" aria-label="What {recovery.mode} {verb}">
  <p class="ui-field"><b class="ui-mono">{recovery.mode}</b> {verb}</p>
  {#if recovery.error}
    <p class="ui-bad">{recovery.error.message}.</p>
  {:else if recovery.phase === 'opened'}
    <dl>
      {#each rows as { key, value, remark, right } (key)}
        <dt><span class="field" data-field="key">{key}</span></dt>
        <dd>
          {#if value !== undefined}<span class="field" data-field="value">{value}</span>{/if}
          <span class={right ? 'ui-note' : 'ui-bad'}>{remark}</span>
        </dd>
      {:else}
        <dt></dt>
        <dd>no keys</dd>
      {/each}
    </dl>
  {/if}
</div>

<style>
.result {
  min-height: var(--result-height, 9rem);
  font-size: var(--text-label);
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 2px var(--space-3);
}
</style>
