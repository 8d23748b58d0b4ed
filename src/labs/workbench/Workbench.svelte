<script lang="ts">
// The workbench: a real database under load in the reader's browser, with its metrics and options.
//
// Nothing runs before the first click. A worker then runs the database and the workload and sends a
// reading several times a second. The page only draws the readings.
import { onMount } from 'svelte';
import { bench } from './bench.svelte.ts';
import type Live from './Live.svelte';
import LoadKnobs from './LoadKnobs.svelte';

const PLACES: Record<string, string> = {
  opfs: 'in this browser’s private file system (OPFS)',
  idb: 'in IndexedDB',
  memory: 'in memory',
};

let ready = $state(false);
let deleting = $state(false);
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
const place = $derived(isOpen && bench.opened ? `open ${PLACES[bench.opened.kind]}` : 'closed');
const held = $derived(bench.reading?.properties.snapshots ?? 0);
const heldScans = $derived(bench.reading?.heldScans ?? 0);

$effect(() => {
  if (bench.phase === 'closed' || Shown !== undefined) return;
  void import('./Live.svelte').then((module) => {
    Shown = module.default;
  });
});

async function remove(): Promise<void> {
  if (!deleting) {
    deleting = true;
    return;
  }
  deleting = false;
  await bench.destroy();
}
</script>

<section
  class="workbench not-content"
  aria-label="Workbench"
  data-workbench
  data-state={ready ? 'ready' : 'loading'}
  data-phase={bench.phase}
  data-load={bench.loadState}
>
  <div class="head">
    <p class="title">What does the store do while you write to it?</p>
    <p class="place">
      Database <b>{bench.name}</b>, {place}. Measured live: this figure can’t be rewound.
    </p>
  </div>
  <div class="bar">
    {#if bench.loadState === 'none'}
      <button class="action" type="button" disabled={isBusy} onclick={() => bench.start()}>
        Start
      </button>
    {:else if bench.loadState === 'running'}
      <button class="action" type="button" disabled={isBusy} onclick={() => bench.pause()}>
        Pause
      </button>
    {:else}
      <button class="action" type="button" disabled={isBusy} onclick={() => bench.resume()}>
        Resume
      </button>
    {/if}
    <button class="action" type="button" disabled={idle} onclick={() => bench.stop()}>Stop</button>
    <p class="now">
      <b>{bench.doing || (bench.loadState === 'none' ? 'no load' : bench.loadState)}</b>
      <span>
        level 0: {bench.reading?.properties.levels[0]?.tables ?? 0}
        {bench.reading?.properties.levels[0]?.tables === 1 ? 'table' : 'tables'}
      </span>
    </p>
    <p class="said" role="status" data-failed={bench.failed}>
      {bench.status}{bench.opened?.notice && isOpen ? ` ${bench.opened.notice}` : ''}
    </p>
  </div>

  <div class="part">
    <h2>Load</h2>
    <LoadKnobs load={bench.load} disabled={!ready} onload={(load) => bench.setLoad(load)} />
  </div>

  <div class="part live">
    <h2>Live</h2>
    {#if Shown}
      <Shown />
    {:else}
      <p class="empty">
        Press Start to open a database and begin the workload. Its levels, cache, stalls and
        latencies will appear here.
      </p>
    {/if}
  </div>

  <div class="part">
    <h2>Actions</h2>
    <div class="actions">
      <button
        class="action"
        type="button"
        disabled={idle}
        onclick={() => bench.run('flush', 'flushing', 'Flushed.')}
      >
        Flush
      </button>
      <button
        class="action"
        type="button"
        disabled={idle}
        onclick={() => bench.run('compact', 'compacting', 'Compacted into one run.')}
      >
        Compact everything
      </button>
      <button class="action" type="button" disabled={idle} onclick={() => bench.verify()}>
        Verify
      </button>
      <button
        class="action"
        type="button"
        disabled={idle}
        onclick={() => bench.hold('takeSnapshot')}
      >
        Take a snapshot
      </button>
      <button
        class="action"
        type="button"
        disabled={idle || held === 0}
        onclick={() => bench.hold('releaseSnapshots')}
      >
        Release snapshots ({held})
      </button>
      <button class="action" type="button" disabled={idle} onclick={() => bench.hold('holdScan')}>
        Hold a scan open
      </button>
      <button
        class="action"
        type="button"
        disabled={idle || heldScans === 0}
        onclick={() => bench.hold('releaseScans')}
      >
        Close scans ({heldScans})
      </button>
      <button
        class="action"
        type="button"
        disabled={idle}
        onclick={() => bench.download('backup', 'workbench.backup')}
      >
        Download a backup
      </button>
      <button
        class="action"
        type="button"
        disabled={idle}
        onclick={() => bench.download('export', 'workbench.export')}
      >
        Download an export
      </button>
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={idle}
        onclick={() => bench.crash()}
      >
        Crash and reopen
      </button>
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={idle}
        onclick={remove}
        onblur={() => (deleting = false)}
      >
        {deleting ? 'Really delete it?' : 'Delete the database'}
      </button>
    </div>
  </div>
</section>

<style>
.workbench {
  container: workbench / inline-size;
  max-width: var(--figure-full);
  margin-block: var(--space-8) -1px;
  background: var(--surface);
  border: 1px solid var(--line);
  border-block-start: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  line-height: 1.35;
}

p {
  margin: 0;
}

.head {
  padding: var(--space-3) var(--space-4) 0;
}

.title {
  font-family: var(--font-prose);
  font-size: var(--text-question);
  font-weight: 600;
}

.place {
  color: var(--ink-soft);
}

.bar {
  position: sticky;
  z-index: 3;
  top: var(--sl-nav-height);
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1) var(--space-3);
  padding: var(--space-2) var(--space-4);
  background: var(--surface);
  border-bottom: 1px solid var(--line-strong);
}

.now {
  display: grid;
  min-width: 8rem;
  font-family: var(--font-mono);
  font-size: var(--text-label);
}

.said {
  flex: 1 1 16rem;
  min-height: 2.7em;
  align-content: center;
  overflow-wrap: anywhere;
}

.said[data-failed='true'] {
  color: var(--wrong);
  font-weight: 600;
}

.part {
  padding: var(--space-4);
  border-top: 1px solid var(--line);
}

.live {
  display: grid;
  gap: var(--space-6);
  contain: layout;
}

.empty {
  padding-block: var(--space-6);
  text-align: center;
  color: var(--ink-soft);
}

h2 {
  margin: 0 0 var(--space-2);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  font-weight: 600;
}

.live h2 {
  margin: 0;
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
}

@container workbench (width < 40rem) {
  .part {
    padding: var(--space-3);
  }

  .bar,
  .head {
    padding-inline: var(--space-3);
  }

  .said {
    flex-basis: 100%;
  }

  .actions :global(.action) {
    flex: 1 1 auto;
    justify-content: center;
  }
}
</style>
