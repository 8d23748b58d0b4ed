<script lang="ts">
// The console output of a recorded run, with the line that printed each message. The list follows
// the player's cursor.
import type { RecordedRun } from '../recorded-run.ts';

interface Props {
  run: RecordedRun;
  /** The number of events that have been played. */
  cursor: number;
}
let { run, cursor }: Props = $props();

const rows = $derived.by(() => {
  let call = '';
  return run.flatMap(({ event, line }, index) => {
    if (event.type === 'program.call') call = event.call;
    if (event.type === 'program.log') return [{ index, call, line, text: event.text }];
    if (event.type !== 'program.mute') return [];
    return [{ index, call, line, text: `… (the rest of this ${event.scope}’s output is omitted)` }];
  });
});
const played = $derived(rows.filter(({ index }) => index < cursor).length);

let list: HTMLElement | undefined = $state();

$effect(() => {
  const row = list?.children[played - 1] as HTMLElement | undefined;
  if (list) list.scrollTop = row ? row.offsetTop - list.clientHeight / 2 : 0;
});
</script>

{#if rows.length > 0}
  <p class="ui-note">Console output</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long list scrolls, by keys too) -->
  <ol class="ledger" bind:this={list} tabindex="0" aria-label="Console output">
    {#each rows as { index, call, line, text } (index)}
      <li
        class="ui-break"
        data-played={index < cursor ? '' : undefined}
        aria-current={index === cursor - 1 ? 'true' : undefined}
      >
        <span>{call}{line === undefined ? '' : `, line\u00a0${line}`}</span>
        <samp>{text}</samp>
      </li>
    {/each}
  </ol>
{/if}

<style>
p {
  margin-top: var(--space-3);
}

ol {
  position: relative;
  max-height: 12rem;
  overflow-y: auto;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: var(--space-2);
}

li:not([data-played]) {
  color: var(--ink-soft);
}

samp {
  font: inherit;
  white-space: pre-wrap;
}
</style>
