<script lang="ts">
// The stage of the manifest figure: the tables that the store has in use, above the disk, where
// arrows lead from the manifest to the tables that make up the database.
import Cells from '../../../kit/draw/Cells.svelte';
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { tablesText } from '../../../kit/events/store.ts';
import type { ManifestState } from './projection.ts';
import {
  manifestsOf,
  recentEditsOf,
  superblocksOf,
  switchedSuperblockOf,
  type TableRole,
  tablesOf,
} from './view.ts';

interface Props {
  state: ManifestState;
  /** Adds the superblocks, and the manifests that they choose between. */
  showsSuperblocks?: boolean;
}
let { state, showsSuperblocks = false }: Props = $props();

const SLOTS_MIN = 4;
const ROLES: Readonly<Record<TableRole, string>> = {
  live: 'in use',
  new: 'not listed',
  pinned: 'in a scan',
  garbage: 'garbage',
  deleted: 'deleted',
  unknown: 'unknown',
};
const LOST: readonly TableRole[] = ['garbage', 'deleted'];

const uid = $props.id();
const tables = $derived(tablesOf(state));
const slots = $derived(Math.max(tables.length, SLOTS_MIN));
const scan = $derived(
  state.pinnedTables.length > 0 ? `a scan holds ${tablesText(state.pinnedTables)}` : undefined,
);
const superblock = $derived(showsSuperblocks ? undefined : switchedSuperblockOf(state));
const inUse = $derived(
  state.version
    .toSorted((a, b) => a - b)
    .map((number) => ({
      key: `used-${number}`,
      label: state.version.length > 3 ? number : `table ${number}`,
    })),
);
</script>

<div class="chain ui-stack ui-narrow" style:--log-height={showsSuperblocks ? undefined : '4.4rem'}>
  <Medium kind="memory" note={scan} isOff={state.phase === 'off'}>
    <div class="version ui-field">
      Table list: <Cells cells={inUse} label="Tables in use" />
    </div>
  </Medium>
  <Medium kind="disk" note={superblock && `${superblock.label} ${superblock.detail}`}>
    {#if showsSuperblocks}
      <div class="superblocks ui-spread">
        <Cells cells={superblocksOf(state)} label="Superblocks" />
        <Cells cells={manifestsOf(state)} label="Manifest files" />
      </div>
    {/if}
    <Log
      name={superblock || (showsSuperblocks && state.manifest > 0)
        ? `Manifest ${state.manifest}`
        : 'Manifest'}
      part="manifest"
      records={recentEditsOf(state)}
    />
    <svg aria-hidden="true">
      <marker
        id="{uid}-head"
        viewBox="0 0 8 8"
        refX="7"
        refY="4"
        markerWidth="5"
        markerHeight="5"
        orient="auto"
      >
        <path d="M0 0L8 4L0 8Z" />
      </marker>
      {#each tables as { number, role }, at (number)}
        {#if role === 'live'}
          <line
            x1="50%"
            x2="{((at + 0.5) * 100) / slots}%"
            y2="96%"
            marker-end="url(#{uid}-head)"
          />
        {/if}
      {/each}
    </svg>
    <ul
      aria-label="Table files on disk"
      class={{ crowded: slots > SLOTS_MIN }}
      style:--slots={slots}
    >
      {#each tables as { number, role, isSynced } (number)}
        <li data-role={role} title={ROLES[role]}>
          <Table
            name="{slots > SLOTS_MIN ? '' : 'Table '}{number}"
            concept={LOST.includes(role) ? 'lost' : isSynced ? 'durable' : 'volatile'}
            part="table-{number}"
          >
            <span class="entry-stripes"></span>
            <p class="role ui-note">{ROLES[role]}</p>
          </Table>
        </li>
      {/each}
    </ul>
  </Medium>
</div>

<style>
.chain {
  max-width: 40rem;
}

.version {
  height: 1.75rem;
  min-height: 0;
  overflow: hidden;
  white-space: nowrap;
}

.superblocks {
  --gap: var(--space-2);
  margin-block-end: var(--space-2);
}

.superblocks > :global(*) {
  min-height: 2rem;
}

svg {
  width: 100%;
  height: 2.75rem;
  fill: var(--ink);
}

line {
  stroke: var(--ink);
  stroke-width: 2;
}

ul {
  display: grid;
  grid-template-columns: repeat(var(--slots), minmax(0, 1fr));
  gap: 1%;
  height: 4.25rem;
  text-align: center;
  white-space: nowrap;
}

.role {
  line-height: 1.3rem;
}

[data-role='live'] .role {
  font-weight: 600;
  color: var(--ink);
}

/* A deleted file leaves an empty slot, unlike garbage, which is still on disk. */
[data-role='deleted'] :global(:is(.shape, .keys, .entry-stripes)) {
  background: none;
  border-color: transparent;
}

@container figure (width < 40rem) {
  .superblocks {
    flex-direction: column;
  }

  .crowded .role {
    overflow: hidden;
    text-overflow: ellipsis;
  }
}
</style>
