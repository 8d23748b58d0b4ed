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
  <p class="title">Console output</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long list scrolls, by keys too) -->
  <ol bind:this={list} tabindex="0" aria-label="Console output">
    {#each rows as { index, call, line, text } (index)}
      <li
        data-played={index < cursor ? '' : undefined}
        aria-current={index === cursor - 1 ? 'step' : undefined}
      >
        <span>{call}{line === undefined ? '' : `, line\u00a0${line}`}</span>
        <samp>{text}</samp>
      </li>
    {/each}
  </ol>
{/if}

<style>
.title {
  margin: var(--space-3) 0 var(--space-1);
  font-size: var(--text-label);
  font-weight: 600;
}

ol {
  position: relative;
  max-height: 12rem;
  padding: 0;
  margin: 0;
  overflow-y: auto;
  font-size: var(--text-label);
  color: var(--ink-soft);
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
  gap: var(--space-2);
  padding: var(--space-1) var(--space-2);
  margin: 0;
  border-inline-start: 3px solid transparent;
  overflow-wrap: anywhere;
}

li[data-played] {
  border-color: var(--line);
  color: var(--ink);
}

li[aria-current] {
  background: var(--accent-wash);
  border-color: var(--c-current);
}

samp {
  font-family: var(--font-mono);
  white-space: pre-wrap;
}
</style>
