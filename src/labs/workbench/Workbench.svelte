<script lang="ts">
// The workbench: a real database under load in the reader's browser, with its metrics and options.
//
// No load runs before the first click. A worker runs the database and the workload and sends a
// reading several times a second. The page only draws the readings.

import { onMount } from 'svelte';
import { plural } from '../../kit/text/format.ts';
import ConfirmButton from '../../kit/ui/ConfirmButton.svelte';
import Lazy from '../../kit/ui/Lazy.svelte';
import Panel from '../../kit/ui/Panel.svelte';
import { bench } from './bench.svelte.ts';
import Levels from './Levels.svelte';
import LoadKnobs from './LoadKnobs.svelte';
import { EMPTY_STORE, levelBars } from './levels-view.ts';
import { shortCount } from './sizes.ts';

const PLACES: Record<string, string> = {
  opfs: 'in this browser’s private file system (OPFS)',
  idb: 'in IndexedDB',
  memory: 'in memory',
};

const FALLBACKS: Record<string, string> = {
  idb: ' The database is in IndexedDB, because OPFS was unavailable.',
  memory:
    ' This browser allows no storage, so the data is in memory, and Stop or a crash loses it.',
};

const TOGGLES = {
  none: { label: 'Start', onclick: () => bench.start() },
  running: { label: 'Pause', onclick: () => bench.pause() },
  paused: { label: 'Resume', onclick: () => bench.resume() },
};

let ready = $state(false);

onMount(() => {
  ready = true;
  void bench.previewIfStored();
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
const writes = $derived(`${shortCount(bench.points.at(-1)?.writesPerSecond ?? 0)} writes/s`);
const activity = $derived({ none: 'no load', paused: 'paused', running: writes }[bench.loadState]);
const place = $derived(isOpen && bench.opened ? `open ${PLACES[bench.opened.kind]}` : 'closed');
const held = $derived(bench.reading?.properties.snapshots ?? 0);
const heldScans = $derived(bench.reading?.heldScans ?? 0);
</script>

{#snippet button(label: string, onclick: () => void, disabled?: boolean, attributes = {})}
  <button class="action" type="button" disabled={disabled ?? idle} {onclick} {...attributes}>
    {label}
  </button>
{/snippet}

<Panel
  style="margin-top: 0"
  question="Can the store keep up with its writers?"
  aria-label="Workbench"
  data-workbench
  data-state={ready ? 'ready' : 'loading'}
  data-phase={bench.phase}
  data-load={bench.loadState}
>
  <div class="bar ui-row">
    {@render button(toggle.label, toggle.onclick, isBusy, { 'data-primary': '' })}
    {@render button('Stop', () => bench.stop())}
    <p class="now ui-mono">
      <b>{bench.doing || activity}</b><br />
      level 0: {plural(bench.reading?.properties.levels[0]?.tables ?? 0, 'table')}
    </p>
    <p class={['status ui-break', { 'ui-bad': bench.failed }]} role="status">
      {bench.status}{isOpen && bench.opened ? FALLBACKS[bench.opened.kind] : ''}
    </p>
  </div>

  <details>
    <summary>Change the workload</summary>
    <LoadKnobs load={bench.load} disabled={!ready} onload={(load) => bench.setLoad(load)} />
  </details>
  <div class="readings ui-stack">
    <Levels bars={levelBars(bench.reading?.properties ?? EMPTY_STORE, bench.tuning)} />
    {#if bench.reading}
      <Lazy load={() => import('./Live.svelte')} props={{ reading: bench.reading }} />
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
      disabled={isBusy || !(isOpen || bench.reading)}
      onconfirm={() => bench.destroy()}
    />
  </div>
  <p class="ui-note">Database <b>{bench.name}</b>, {place}.</p>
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

summary {
  align-content: center;
  min-height: var(--target);
  cursor: pointer;
}

.readings {
  --gap: var(--space-6);
  contain: layout;
}
</style>
