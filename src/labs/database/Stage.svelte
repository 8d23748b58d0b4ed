<script lang="ts">
// The stage of the database lab. From top to bottom, it shows the total balance, the coordinators,
// their log and its followers, and the range map. Everything selectable is a button.
import type { Snippet } from 'svelte';
import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { letterOf } from '../../kit/draw/nodes.ts';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import KeyLine from '../../kit/worlds/database/KeyLine.svelte';
import type { KeyRange } from '../../kit/worlds/database/key-line.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import { coordinatorsIn, rangesIn, storageIn } from '../../kit/worlds/database/state.ts';
import Tape from '../../kit/worlds/database/Tape.svelte';
import { tapeOf } from '../../kit/worlds/database/tape.ts';
import Bank from './Bank.svelte';
import Picked from './Picked.svelte';

interface Props {
  player: PlayerOf<DatabaseScenario>;
  selected: Selection | undefined;
  onselect: (selection: Selection | undefined) => void;
  forTicks: number;
  act: (action: DatabaseAction) => void;
  /** Controls that apply to the whole database. */
  children: Snippet;
}
let { player, selected, onselect, forTicks, act, children }: Props = $props();

const now = $derived(player.state);
const coordinators = $derived(coordinatorsIn(now));
const storage = $derived(storageIn(now).filter(({ machine }) => machine !== 'off'));
const servers = $derived(
  storage.map(({ node, machine }) => ({ node, name: letterOf(node), isDown: machine === 'down' })),
);
const tape = $derived(tapeOf(now, 2));
const keys = $derived(Object.keys(now.accounts).sort());

/** The selected replica. It moves to the next cell that is pressed in the same range. */
let chosen: { readonly start: string; readonly node: number } | undefined = $state.raw();

const accountOf = (key: string) => key.replace(/^account\/0*(?=\d)/, '');

function press({ start, copies }: KeyRange, node: number): void {
  const from = chosen?.start === start ? chosen.node : undefined;
  const has = copies.some((copy) => copy.node === node);
  if (has || from === undefined) {
    chosen = has ? { start, node } : undefined;
    onselect({ kind: 'node', id: node });
    return;
  }
  chosen = undefined;
  ask({ admin: 'move', key: start, from, to: node });
}

function ask(command: Extract<DatabaseAction, { do: 'command' }>['command']): void {
  act({ do: 'command', node: now.cluster.clients[0] ?? 0, command, forTicks });
}
</script>

<Bank state={now} />

<div class="coordinators" role="group" aria-label="Coordinators">
  {#each coordinators as { id, machine, role, term, applied } (id)}
    <button
      class="coordinator"
      type="button"
      data-leads={role === 'leader' && machine !== 'down' ? '' : undefined}
      data-down={machine === 'down' ? '' : undefined}
      aria-pressed={selected?.kind === 'node' && selected.id === id}
      onclick={() => onselect({ kind: 'node', id })}
    >
      <span class="node" data-node={id}>{letterOf(id)}</span>
      <span>{machine === 'down' ? 'down' : machine === 'paused' ? 'paused' : role}</span>
      <span class="term">term {term}, committed to {applied}</span>
    </button>
  {/each}
</div>

<Tape {...tape} />

<div class="below">
  <div class="keys">
    <KeyLine
      ranges={rangesIn(now)}
      {servers}
      {keys}
      nameOf={accountOf}
      {chosen}
      onpress={press}
      oncut={(at) => ask({ admin: 'split', at })}
    />
  </div>
  <div class="hands-on">
    {@render children()}
    <Picked state={now} {selected} {forTicks} {act}>
      {#if chosen}
        Select an empty slot next to this replica to move it there.
      {:else if !selected}
        Each box is a replica of a range of accounts. Select one to move it or to act on its server.
        Select an account number to split the range there.
      {/if}
    </Picked>
  </div>
</div>

<style>
.coordinators {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-block: var(--space-3);
}

.coordinator {
  display: inline-flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--target);
  padding: 0 var(--space-3);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  cursor: pointer;
}

.coordinator[data-leads] {
  border: 2px solid var(--r-leader);
  font-weight: 600;
}

.coordinator[data-down] {
  border-style: dashed;
  color: var(--ink-soft);
}

.coordinator[aria-pressed='true'] {
  outline: 2.5px solid var(--c-current);
  outline-offset: 1px;
}

.term {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

.below {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 26.5rem);
  gap: var(--space-6);
  margin-block-start: var(--space-3);
}

.hands-on {
  display: grid;
  gap: var(--space-3);
  align-content: start;
}

@container figure (width < 46rem) {
  .below {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .coordinator {
    padding-inline: var(--space-2);
  }

  .term {
    display: none;
  }
}
</style>
