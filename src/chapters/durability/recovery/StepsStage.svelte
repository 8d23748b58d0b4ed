<script lang="ts">
// The stage of the recovery steps figure: the files in the order in which recovery reads them, and
// the memtable that it rebuilds.
import Medium from '../../../kit/draw/Medium.svelte';
import { plural } from '../../../kit/ui/format.ts';
import type { CrashPlayer } from './commands.ts';
import DiskRows from './DiskRows.svelte';
import { diskRows, fileNamesOf, placeOf } from './disk-rows.ts';
import Pairs from './Pairs.svelte';
import { RECOVERY_PHASES, type RecoveryPhase } from './projection.ts';

let { player }: { player: CrashPlayer } = $props();

const PHASE_LABELS: Record<RecoveryPhase, string> = {
  list: 'list files',
  superblocks: 'superblocks',
  manifest: 'manifest',
  tables: 'tables',
  replay: 'replay',
  sync: 'sync',
  open: 'open',
};

const now = $derived(player.state);
const names = $derived(fileNamesOf(player.entries));
const event = $derived(player.entry?.event);
const isOpen = $derived(event?.type === 'store.open.end');
const phase = $derived(isOpen ? 'open' : now.recoveryPhase);
const reached = $derived(
  phase === undefined
    ? now.scanned
      ? RECOVERY_PHASES.length
      : -1
    : RECOVERY_PHASES.indexOf(phase),
);
/** The history's recoveries, oldest first, without the initial open of the empty store. */
const outcomes = $derived(now.outcomes.slice(1));
</script>

<div class="ui-stack">
  <ol class="steps ui-cells ui-note" aria-label="Recovery steps">
    {#each RECOVERY_PHASES as each, index (each)}
      <li
        aria-current={each === phase ? 'step' : undefined}
        data-done={index < reached ? '' : undefined}
      >
        {PHASE_LABELS[each]}
      </li>
    {/each}
  </ol>
  <div class="media">
    <DiskRows rows={diskRows(now, names)} current={placeOf(event)} />
    <Medium kind="memory" isOff={now.store.files.power === 'off'}>
      <Pairs
        label="memtable"
        pairs={now.store.memtable.map(({ key, value }) => [key, value] as const)}
      />
      {#if now.scanned}<Pairs label="recovered data" pairs={now.scanned} />{/if}
    </Medium>
  </div>
  <ol class="recoveries ui-note" aria-label="Recoveries so far">
    {#each outcomes as { records }, index (index)}
      <li>
        Recovery {index + 1} replayed {plural(records, 'record')}.
      </li>
    {/each}
    {#if now.interruptions > 0}
      <li>Interrupted by another power cut: {plural(now.interruptions, 'time')}.</li>
    {/if}
  </ol>
</div>

<style>
.steps li {
  flex: 1 0 auto;
  padding: 2px;
  border-block-start: 3px solid var(--line);
}

.steps [data-done] {
  border-color: var(--ink);
  color: var(--ink);
}

.steps [aria-current] {
  border-color: var(--c-current);
  background: var(--accent-wash);
  color: var(--ink);
}

.media {
  display: grid;
  grid-template-columns: minmax(15rem, 1fr) minmax(0, 1fr);
  gap: var(--space-2);
}

.media :global(.medium > p) {
  flex-wrap: wrap;
}

@container figure (width < 22rem) {
  .media {
    grid-template-columns: minmax(0, 1fr);
  }
}

.recoveries {
  display: flex;
  flex-wrap: wrap;
  column-gap: var(--space-2);
  min-height: 2lh;
}
</style>
