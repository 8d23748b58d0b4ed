<script lang="ts">
// The stage of the database lab. From top to bottom, it shows the total balance, the coordinators,
// their log and its followers, and the range map. Everything selectable is a button.
import type { Selection } from '../../kit/draw/cluster-selection.ts';
import { letterOf } from '../../kit/draw/nodes.ts';
import Server from '../../kit/draw/Server.svelte';
import ServerRow from '../../kit/draw/ServerRow.svelte';
import type { PlayerOf } from '../../kit/play/player.svelte.ts';
import { rovingStop } from '../../kit/ui/roving-stop.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import KeyLine from '../../kit/worlds/database/KeyLine.svelte';
import type { KeyRange } from '../../kit/worlds/database/key-line.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import { coordinatorsIn, rangesIn, storageIn } from '../../kit/worlds/database/state.ts';
import Tape from '../../kit/worlds/database/Tape.svelte';
import { tapeOf } from '../../kit/worlds/database/tape.ts';
import Bank from './Bank.svelte';
import Picked from './Picked.svelte';
import { FOR_TICKS } from './picked.ts';

interface Props {
  player: PlayerOf<DatabaseScenario>;
  selected: Selection | undefined;
  onselect: (selection: Selection | undefined) => void;
  act: (action: DatabaseAction) => void;
}
let { player, selected, onselect, act }: Props = $props();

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
  act({ do: 'command', node: now.cluster.clients[0] ?? 0, command, forTicks: FOR_TICKS });
}
</script>

<div class="ui-stack">
  <Bank state={now} />
  <div {@attach rovingStop}>
    <ServerRow label="Coordinators">
      {#each coordinators as { id, machine, role, term, applied } (id)}
        {@const status = machine === 'down' || machine === 'paused' ? machine : role}
        <Server
          node={id}
          label={status}
          isDown={machine === 'down'}
          isLeader={role === 'leader' && machine !== 'down'}
          isSelected={selected?.kind === 'node' && selected.id === id}
          description="Coordinator {letterOf(id)}, {status}"
          onselect={() => onselect({ kind: 'node', id })}
        >
          term {term}<br />committed to {applied}
        </Server>
      {/each}
    </ServerRow>
  </div>
  <Tape {...tape} />
  <div class="ui-columns" style:--column="22rem">
    <KeyLine
      ranges={rangesIn(now)}
      {servers}
      {keys}
      nameOf={accountOf}
      {chosen}
      onpress={press}
      oncut={(at) => ask({ admin: 'split', at })}
    />
    <Picked {player} {selected} {act}>
      {#if chosen}
        Select an empty slot next to this replica to move it there.
      {:else if !selected}
        Each box is a replica of a range of accounts. Select one to move it or to act on its server.
        Select an account number to split the range there.
      {/if}
    </Picked>
  </div>
</div>
