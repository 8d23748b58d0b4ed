<script lang="ts">
// The workbench: a real database under load in the reader's browser, with its metrics and options.
//
// Nothing runs before the first click. A worker then runs the database and the workload and sends a
// reading several times a second. The page only draws the readings.

import { onMount } from 'svelte';
import ConfirmButton from '../../kit/ui/ConfirmButton.svelte';
import { plural } from '../../kit/ui/format.ts';
import Panel from '../../kit/ui/Panel.svelte';
import { bench } from './bench.svelte.ts';
import type Live from './Live.svelte';
import LoadKnobs from './LoadKnobs.svelte';

const PLACES: Record<string, string> = {
  opfs: 'in this browser’s private file system (OPFS)',
  idb: 'in IndexedDB',
  memory: 'in memory',
};

const TOGGLES = {
  none: { label: 'Start', onclick: () => bench.start() },
  running: { label: 'Pause', onclick: () => bench.pause() },
  paused: { label: 'Resume', onclick: () => bench.resume() },
};

let ready = $state(false);
let Shown: typeof Live | undefined = $state.raw();

onMount(() => {
  ready = true;
  const onVisible = () => bench.hide(document.hidden);
  document.addEventListener('visibilitychange', onVisible);
  return () => {
    document.removeEventListener('visibilitychange', onVisible);
    bench.end();
  };
});

const isOpen = $derived(bench.phase === 'open');
const isBusy = $derived(bench.doing !== '' || bench.phase === 'opening');
const idle = $derived(!isOpen || isBusy);
const toggle = $derived(TOGGLES[bench.loadState]);
const place = $derived(isOpen && bench.opened ? `open ${PLACES[bench.opened.kind]}` : 'closed');
const held = $derived(bench.reading?.properties.snapshots ?? 0);
const heldScans = $derived(bench.reading?.heldScans ?? 0);

$effect(() => {
  if (bench.phase === 'closed' || Shown !== undefined) return;
  void import('./Live.svelte').then((module) => {
    Shown = module.default;
  });
});
</script>

{#snippet button(label: string, onclick: () => void, disabled?: boolean, attributes = {})}
  <button class="action" type="button" disabled={disabled ?? idle} {onclick} {...attributes}>
    {label}
  </button>
{/snippet}

<Panel
  question="What does the store do while you write to it?"
  aria-label="Workbench"
  data-workbench
  data-state={ready ? 'ready' : 'loading'}
  data-phase={bench.phase}
  data-load={bench.loadState}
>
  <p class="ui-note">
    Database <b>{bench.name}</b>, {place}. Measured live: this figure can’t be rewound.
  </p>
  <div class="bar ui-row">
    {@render button(toggle.label, toggle.onclick, isBusy, { 'data-primary': '' })}
    {@render button('Stop', () => bench.stop())}
    <p class="now ui-mono">
      <b>{bench.doing || (bench.loadState === 'none' ? 'no load' : bench.loadState)}</b><br />
      level 0: {plural(bench.reading?.properties.levels[0]?.tables ?? 0, 'table')}
    </p>
    <p class="status ui-break" class:ui-bad={bench.failed} role="status">
      {bench.status}{bench.opened?.notice && isOpen ? ` ${bench.opened.notice}` : ''}
    </p>
  </div>

  <h2>Load</h2>
  <LoadKnobs load={bench.load} disabled={!ready} onload={(load) => bench.setLoad(load)} />

  <h2>Live</h2>
  <div class="readings ui-stack">
    {#if Shown}
      <Shown />
    {:else}
      <p class="ui-note">
        Press Start to open a database and begin the workload. Its levels, cache, stalls and
        latencies will appear here.
      </p>
    {/if}
  </div>

  <h2>Actions</h2>
  <div class="ui-row full-rows">
    {@render button('Flush', () => bench.run('flush', 'flushing', 'Flushed.'))}
    {@render button('Compact everything', () =>
      bench.run('compact', 'compacting', 'Compacted into one run.'),
    )}
    {@render button('Verify', () => bench.verify())}
    {@render button('Take a snapshot', () => bench.hold('takeSnapshot'))}
    {@render button(
      `Release snapshots (${held})`,
      () => bench.hold('releaseSnapshots'),
      idle || held === 0,
    )}
    {@render button('Hold a scan open', () => bench.hold('holdScan'))}
    {@render button(
      `Close scans (${heldScans})`,
      () => bench.hold('releaseScans'),
      idle || heldScans === 0,
    )}
    {@render button('Download a backup', () => bench.download('backup', 'workbench.backup'))}
    {@render button('Download an export', () => bench.download('export', 'workbench.export'))}
    {@render button('Crash and reopen', () => bench.crash(), idle, { 'data-kind': 'fault' })}
    <ConfirmButton
      label="Delete the database"
      question="Really delete it?"
      disabled={idle}
      onconfirm={() => bench.destroy()}
    />
  </div>
</Panel>

<style>
.bar {
  position: sticky;
  z-index: 3;
  top: var(--sl-nav-height);
  padding-block: var(--space-2);
  background: var(--surface);
}

.now {
  min-width: 8.5rem;
}

.status {
  flex: 1 1 16rem;
  min-height: 2lh;
  align-content: center;
}

.readings {
  --gap: var(--space-6);
  contain: layout;
}
</style>
