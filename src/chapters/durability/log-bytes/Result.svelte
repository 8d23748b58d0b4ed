<script lang="ts">
// The result of one recovery: the store's contents compared with what was written, or the error
// that prevented the store from opening.
import { resultOf } from './outcome.ts';
import type { CaseState, LogState } from './projection.ts';

let { log, each }: { log: LogState; each: CaseState } = $props();

const rows = $derived(resultOf(each, log));
const titles = {
  waiting: 'recovers',
  opening: 'recovers',
  opened: 'recovers',
  refused: 'refuses',
};
</script>

<div class="result" role="group" aria-label="What {each.id} {titles[each.phase]}">
  <p class="title"><code>{each.id}</code> {titles[each.phase]}</p>
  {#if each.error}
    <p class="error">{each.error.message}.</p>
  {:else if each.phase === 'opened'}
    <dl>
      {#each rows as { key, value, remark, right } (key)}
        <dt><span class="field" data-field="key">{key}</span></dt>
        <dd data-right={right}>
          {#if value !== undefined}<span class="field" data-field="value">{value}</span>{/if}
          <span class="remark">{remark}</span>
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
  min-height: 9rem;
  padding-inline-start: var(--space-4);
  border-inline-start: 1px solid var(--line-strong);
}

p {
  margin: 0;
}

.title {
  display: flex;
  gap: 0.5ch;
  align-items: center;
  min-height: var(--target);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

code {
  padding: 0;
  background: none;
  border: 0;
  font-family: var(--font-mono);
  color: var(--ink);
}

.error {
  padding: var(--space-2) var(--space-3);
  background: var(--c-corrupt-wash);
  font-size: var(--text-label);
  overflow-wrap: anywhere;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: var(--space-2) var(--space-3);
  margin: 0;
  font-size: var(--text-label);
}

dt,
dd {
  margin: 0;
}

.remark {
  display: inline-block;
  color: var(--ink-soft);
}

[data-right='false'] .remark {
  color: var(--c-corrupt);
  font-weight: 600;
}

@container figure (width < 40rem) {
  .result {
    padding: 0;
    border: 0;
  }
}
</style>
