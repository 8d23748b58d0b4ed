<script lang="ts">
// A client's latest transaction: the results of its reads, and the writes that wait for its commit.
import { hueOf } from '../../systems/store/draw/map/layout.ts';
import { short, shortKey } from '../../systems/store/lsm/words.ts';
import { type Client, isRead, operationText } from './operations.ts';
import { type Access, entryOf, isOpen, keysOf, type LabState, latestOf } from './state.ts';

let { lab, client, onclick }: { lab: LabState; client: Client; onclick: () => void } = $props();

const tx = $derived(latestOf(lab, client));
const status = $derived(tx && isOpen(tx) && entryOf(lab, tx) ? 'waiting' : (tx?.status ?? 'idle'));

function resultText({ operation, found }: Access): string {
  if (!found[0]) return 'none';
  return operation.do === 'get'
    ? short(found[0][1])
    : found.map(([key, value]) => `${shortKey(key, keysOf(lab))} = ${short(value)}`).join(', ');
}

function showNewest(list: HTMLElement): void {
  void tx?.accesses.length;
  list.scrollTop = list.scrollHeight;
}
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (a shortcut for "Act as") -->
<div class="client" {onclick} data-client={client} data-status={status}>
  <p class="ui-spread">
    <b>{tx?.name ?? client}</b>
    <span class="status" data-part="operation-{tx?.endNumber}">
      {#if tx?.endNumber}<i class="operation-number">{tx.endNumber}</i>{/if}
      {status}
    </span>
  </p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (the list can scroll) -->
  <ol
    class="ui-row scrolls"
    tabindex={tx ? 0 : undefined}
    aria-label="{client}’s operations"
    {@attach showNewest}
  >
    {#each tx?.accesses ?? [] as access (access.number)}
      {const { number, operation } = $derived(access)}
      {const text = $derived(
        operationText(operation, keysOf(lab)) +
          (isRead(operation) ? ` → ${resultText(access)}` : ''),
      )}
      <li
        class={['ui-break', { 'entry-card': !isRead(operation) }]}
        style:--hue={hueOf(operation.key)}
        data-part="operation-{number}"
      >
        <i class="operation-number">{number}</i>
        {text}
      </li>
    {:else}
      <li class="ui-soft">A read or a write begins a transaction.</li>
    {/each}
  </ol>
</div>

<style>
.client {
  border: var(--stroke) solid var(--client);
  border-radius: 6px;
}

b {
  padding: 1px var(--space-3);
  background: var(--client);
  border-radius: 4px 0;
  font-size: var(--text-ui);
  color: var(--on-solid);
}

.status {
  padding-inline: var(--space-2);
  font-weight: 600;
  color: var(--ink-soft);
}

ol {
  --gap: 1px var(--space-2);
  align-content: start;
  min-height: calc(var(--card-lines) * (1lh + 3px) + 4px);
  max-height: calc(var(--card-lines-max, var(--card-lines)) * (1lh + 3px) + 4px);
  padding: 2px 4px;
  border-radius: 5px;
}

li {
  padding: 1px var(--space-1);
}

.entry-card {
  padding-block: 0;
  border: 1px dashed var(--ink);
}

[data-status='committed'] {
  .status {
    color: var(--x-committed);
  }

  .entry-card {
    border: 1px solid var(--edge);
  }
}

[data-status='aborted'] .status {
  color: var(--wrong);
}

:is([data-status='aborted'], [data-status='rolled back']) .entry-card {
  background: none;
  text-decoration: line-through;
}
</style>
