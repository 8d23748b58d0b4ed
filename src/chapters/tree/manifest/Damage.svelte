<script lang="ts" module>
// The damage figure, which shows what can be read, verified, repaired or restored after a file is
// corrupted or deleted.
import { prepare } from '../../../kit/play/history.ts';
import { damage } from './damage-scenario.ts';

await prepare(damage);
</script>

<script lang="ts">
import Laptop from '../../../kit/draw/Laptop.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Table from '../../../kit/draw/Table.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { fileLabel } from './damage-scenario.ts';

const FAULTS = [
  ['rot', 'Flip a bit'],
  ['delete', 'Delete'],
] as const;
const RESULTS = [
  ['right', 'keys correct', 'durable'],
  ['older', 'outdated', 'corrupt'],
  ['missing', 'missing', 'lost'],
  ['refused', 'unreadable', 'corrupt'],
] as const;

const player = new Player(damage);
let list: HTMLElement | undefined = $state.raw();

const { files, backup, damaged, reported, reading, behind, written } = $derived(player.state);
const names = $derived([...new Set([...files, ...damaged])].sort());
/** Any change of state, such as a cue's, selects the file that was damaged last. */
let selected = $derived(player.state.damaged.at(-1) ?? files[1] ?? files[0] ?? '');
const faults = $derived(
  FAULTS.map(([how, label]) => ({
    action: { do: how, file: selected },
    label,
    kind: 'fault' as const,
    unavailable: files.includes(selected) ? undefined : 'Select a file that exists.',
  })),
);

const client = $derived.by(() => {
  if (reading) return { call: 'get all keys', stage: reading.refused ? 'error' : 'done' };
  return written
    ? { call: `put ${written} keys`, stage: 'acknowledged' }
    : { call: '', stage: 'idle' };
});

function statusOf(name: string): [concept: string, note?: string] {
  if (!files.includes(name)) return ['lost', 'deleted'];
  if (reported?.includes(name)) return ['corrupt', 'corrupt'];
  return damaged.includes(name) ? ['corrupt', 'bit flipped'] : ['durable'];
}
</script>

{#snippet file(name: string, [concept, note]: ReturnType<typeof statusOf>)}
  {#if note}
    <span class="shape ui-center" data-concept={concept}>
      <b>{fileLabel(name)}</b> <span>{note}</span>
    </span>
  {:else if name.endsWith('.sst')}
    <Table name={fileLabel(name)}><span class="entry-stripes"></span></Table>
  {:else if name.endsWith('.wal')}
    <b class="log-tape ui-center">{fileLabel(name)}</b>
  {:else}
    <b class={['ui-center', name.endsWith('.man') ? 'manifest-sheet' : 'shape']}>
      {fileLabel(name)}
    </b>
  {/if}
{/snippet}

<Figure
  {player}
  question="Which keys survive damage to a file?"
  storyPresses={5}
  stageHeight="calc(22rem + var(--stage-spare) / 2)"
  actions={() => [...faults, ...player.buttons]}
>
  {#snippet stage()}
    <div class="ui-stack">
      <Medium
        kind="disk"
        name="Database"
        note="Selected: {fileLabel(selected) || 'no file'}"
        part="database"
      >
        <div class="files" role="group" aria-label="Database files" bind:this={list}>
          {#each names as name (name)}
            <button
              type="button"
              class="ui-pressable"
              data-part={name}
              aria-pressed={name === selected}
              tabindex={name === selected ? 0 : -1}
              onclick={() => (selected = name)}
              onfocus={() => (selected = name)}
              onkeydown={(event) => rove(event, list, 'row')}
            >
              {@render file(name, statusOf(name))}
            </button>
          {/each}
        </div>
      </Medium>
      <div class="reading" data-part="reading">
        <div class="laptop"><Laptop name="Client" {...client} /></div>
        {#each RESULTS.filter(([name]) => reading?.[name]) as [name, label, concept] (name)}
          <div class="shape ui-center" data-concept={concept} style:flex-grow={reading?.[name]}>
            <b>{reading?.[name]}</b> <span>{label}</span>
          </div>
        {:else}
          <p class="ui-center ui-note">The keys have not been read since the last change.</p>
        {/each}
      </div>
      <Medium
        kind="disk"
        name="Backup"
        note={backup.length > 0 ? `lacks the last ${behind} writes` : undefined}
        part="backup"
      >
        <ul class="files">
          {#each backup as name (name)}
            <li>{@render file(name, ['durable'])}</li>
          {/each}
          {#if backup.length > 0 && behind > 0}
            <li class="shape ui-center" data-concept="lost"><b>{behind} writes</b></li>
          {/if}
        </ul>
      </Medium>
    </div>
  {/snippet}
</Figure>

<style>
.files {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(max(4.9rem, 15%), 1fr));
  gap: 3px;
  font-size: var(--text-min);
  line-height: 1.25;
  text-align: center;
  white-space: nowrap;
}

.files :global(.table) {
  --text-label: var(--text-min);
  --space-1: 1px;
  display: grid;
  grid-template-rows: auto 1fr;
  line-height: 1;
}

.entry-stripes {
  height: 100%;
  min-height: 3px;
}

button {
  display: grid;
  height: var(--target);
  padding-block-end: 1px;
  border-block-end: 4px solid transparent;
}

[aria-pressed='true'] {
  border-color: var(--ink);
}

.reading {
  display: flex;
  gap: 3px;
  height: 3.75rem;
  line-height: 1.15;
  text-align: center;
}

.laptop {
  flex: 0 0 6rem;
}

.reading p {
  flex: 1;
  background: var(--band);
}

li {
  display: grid;
  min-height: calc(var(--stage-spare) * 0.45);
}

.reading b {
  font-size: 1.5rem;
}

@container figure (width < 40rem) {
  .reading {
    font-size: var(--text-min);
  }

  /* The missing writes could need another row, and the backup's note also counts them. */
  li.shape {
    display: none;
  }
}
</style>
