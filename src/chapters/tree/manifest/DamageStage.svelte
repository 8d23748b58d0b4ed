<script lang="ts">
// The stage of the damage figure: the files of the database and of its checkpoint, with the
// problems found. Each database file has buttons that damage it.

import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { plural } from '../../../kit/ui/format.ts';
import Sums from '../../../kit/ui/Sums.svelte';
import type { damage } from './damage-scenario.ts';

let { player }: { player: PlayerOf<typeof damage> } = $props();

/** The buttons of all files form one tab stop, and arrow keys move between them. */
let list: HTMLElement | undefined = $state.raw();
let stop = $state('');

const now = $derived(player.state);
const rows = $derived.by(() => {
  const names = new Set([...now.here.map(({ name }) => name), ...now.verified.keys()]);
  return [...names].sort().map((name) => ({
    name,
    size: now.here.find((file) => file.name === name)?.size,
    found: now.verified.get(name) ?? (now.here.some((file) => file.name === name) ? '' : 'missing'),
  }));
});
const there = $derived(now.here.map(({ name }) => name));
const stopAt = $derived(
  there.includes(stop.slice(stop.indexOf(' ') + 1)) ? stop : `rot ${there[0]}`,
);
const CONCEPTS: Record<string, string> = {
  damaged: 'corrupt',
  missing: 'lost',
  unused: 'volatile',
};
/** Marks a damaged file even before the database has detected the damage. */
const conceptOf = (name: string, found: string) =>
  CONCEPTS[found] ?? (now.damaged.includes(name) ? 'corrupt' : 'durable');
const reading = $derived(now.reading);
const TOOLS = [
  ['rot', 'flip a bit', 'Flip a bit of'],
  ['delete', 'delete', 'Delete'],
] as const;
const sums = $derived({
  'keys correct': reading?.right ?? '–',
  stale: reading?.older ?? '–',
  missing: reading?.missing ?? '–',
  failed: reading?.refused ?? '–',
});
</script>

<div class="ui-columns">
  <Medium kind="disk" name="Database" part="database">
    <ul bind:this={list}>
      {#each rows as { name, size, found } (name)}
        <li class="ui-mono" data-file={name} data-found={found || undefined} data-part={name}>
          <span class="shape ui-cell" data-concept={conceptOf(name, found)}><b>{name}</b></span>
          <span class:ui-bad={found === 'damaged' || found === 'missing'}>
            {found || (now.damaged.includes(name) ? 'unnoticed' : `${size} B`)}
          </span>
          {#each TOOLS as [how, text, label] (how)}
            <button
              type="button"
              class="action"
              disabled={size === undefined}
              aria-label="{label} {name}"
              tabindex={stopAt === `${how} ${name}` ? 0 : -1}
              onfocus={() => (stop = `${how} ${name}`)}
              onkeydown={(event) => rove(event, list, 'column')}
              onclick={() => player.act({ do: how, file: name })}
            >
              {text}
            </button>
          {/each}
        </li>
      {/each}
    </ul>
  </Medium>
  <Medium kind="disk" name="Backup" part="backup">
    <ul>
      {#each now.copy as { name, size } (name)}
        <li class="ui-mono">
          <span class="shape ui-cell" data-concept="durable"><b>{name}</b></span>
          {size} B
        </li>
      {/each}
    </ul>
  </Medium>
</div>
<div data-part="reading"><Sums {sums} /></div>
<ul class="problems ui-note ui-break" aria-label="Problems found">
  {#if reading?.message}<li>{reading.message}</li>{/if}
  {#each now.problems as { message }, i (i)}<li>{message}</li>{/each}
  {#each now.repaired.filter((file) => file.state !== 'sound') as { name, state: found, read, lost } (name)}
    <li>
      {name}: {found}{found === 'salvaged'
        ? `, ${read} entries read, ${lost === undefined ? 'an unknown amount' : plural(lost, 'block')} lost`
        : ''}
    </li>
  {/each}
</ul>

<style>
li.ui-mono {
  display: grid;
  grid-template-columns: 6.5rem minmax(0, 1fr) auto auto;
  gap: var(--space-1);
  align-items: center;
  padding-block: 1px;
}

.action {
  padding-inline: var(--space-2);
  font-size: var(--text-min);
}

@media (pointer: fine) {
  .action {
    min-height: 1.75rem;
  }
}

.problems {
  min-height: 2.8em;
}
</style>
