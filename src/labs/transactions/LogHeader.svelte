<script lang="ts">
// The head of the timeline: the coordinators, and a card for each entry of their log.
import Server from '../../kit/draw/Server.svelte';
import { COORDINATORS } from './cluster.ts';
import { isMinor } from './layout.ts';
import type { LabState, LogEntry } from './state.ts';

interface Props {
  lab: LabState;
  columns: number;
  /** The entry whose commit has caused an anomaly. */
  blamed: LogEntry | undefined;
  onserver: ((node: number) => void) | undefined;
}
let { lab, columns, blamed, onserver }: Props = $props();

const LABELS: Record<LogEntry['kind'], string> = {
  initial: 'initial data',
  cleanup: 'cleanup',
  'no-op': 'no-op',
  pending: 'undecided',
  commit: 'commits',
  abort: 'aborts',
  duplicate: 'repeat',
};
</script>

<div class="log">
  <div class="coordinators">
    <div class="ui-equal" data-part="coordinators">
      {#each COORDINATORS as node (node)}
        <Server {node} name="" isLeader={node === lab.leader} isDown={node === lab.crashed} />
      {/each}
    </div>
    <span class="ui-small">Coordinators’ log</span>
    {#if onserver}
      <button
        class="ui-pressable ui-overlay"
        style:inset="0"
        type="button"
        aria-label="Coordinators"
        data-machine={COORDINATORS[0]}
        onclick={() => onserver(COORDINATORS[0]!)}
      ></button>
    {/if}
  </div>
  {#each { length: columns }, column}
    {const entry = $derived(lab.log[column])}
    {#if entry}
      <div
        class={['entry ui-center', { blamed: entry === blamed }]}
        data-moves
        data-kind={entry.kind}
        data-part="entry-{entry.version}"
      >
        <span>
          {column === 0 ? 'version' : ''} <b>{entry.version}</b>
          {isMinor(entry) ? '' : entry.name}
        </span>
        <strong>{LABELS[entry.kind]}</strong>
      </div>
    {:else}
      <div class="entry"></div>
    {/if}
  {/each}
</div>

<style>
.log {
  position: sticky;
  top: 0;
  z-index: 5;
  display: grid;
  grid-area: 1 / 1 / 2 / -1;
  grid-template-columns: subgrid;
  background: var(--surface);
  white-space: nowrap;
}

.coordinators {
  position: sticky;
  left: 0;
  z-index: 1;
  padding: 15px var(--space-2) 0 3px;
  background: var(--surface);
}

.coordinators > div {
  gap: 3px;
  margin-bottom: 4px;
}

/* The coordinators have no letters, whose colors would be confused with Ann's and Bob's. */
.coordinators :global(:is(b, .tag svg)) {
  display: none;
}

.coordinators :global(.panel.panel) {
  --panel-height: 0.9rem;
  gap: 2px;
  padding-inline: 3px;
  border-radius: 0;
}

.coordinators :global(.machine.machine) {
  height: 1.3rem;
  border-radius: 2px;
}

.entry {
  grid-column: span 2;
  margin: var(--space-2) 1px 3px;
  border: var(--stroke) dotted var(--line);
  border-radius: var(--radius);
  outline-offset: -2px;
  text-align: center;
}

[data-kind] {
  border: var(--stroke) solid var(--tone, var(--line-strong));
}

strong {
  font-weight: 600;
  color: var(--tone, var(--ink-soft));
}

[data-kind='pending'] {
  border-style: dashed;
}

[data-kind='commit'] {
  --tone: var(--x-committed);
  box-shadow: inset 0 -3px var(--tone);
}

.blamed,
[data-kind='abort'] {
  --tone: var(--wrong);
  background: var(--c-corrupt-wash);
}
</style>
