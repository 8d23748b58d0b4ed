<script lang="ts">
// The chapter's opening figure: orders travel from clients to the disk, and a power cut shows which
// acknowledgments were premature. The second tab has all of the disk faults.
import type { SyncMode } from '../../../kit/engine.ts';
import { cutAndRestart } from '../../../kit/play/crash.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import type { Button } from '../../../kit/ui/Actions.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import OrderRows from './OrderRows.svelte';
import { acknowledgedWrites, SYNCS } from './scenario.ts';
import type { OrdersAction } from './world.ts';

const MODES: Record<SyncMode, string> = {
  none: 'Acknowledges at once, and does not sync.',
  normal: 'Acknowledges at once, and syncs periodically.',
  full: 'Syncs first, and then acknowledges.',
};

const player = new Player(acknowledgedWrites);
let sync: SyncMode = $state('none');

const buttons: Button<OrdersAction>[] = $derived([
  {
    action: () => cutAndRestart(player, { do: 'restart', survive: 'nothing' }),
    label: 'Cut the power',
    kind: 'fault',
  },
  {
    action: { do: 'write', sync },
    label: 'Write an order',
    unavailable: player.buttons[0]?.unavailable,
  },
]);
</script>

<Figure
  {player}
  question="Can a power cut lose an acknowledged order?"
  {stage}
  stageLabel="Orders"
  actions={(_, tab) => (tab === 'stage' ? buttons : player.buttons)}
  tabs={[{ id: 'faults', label: 'Disk faults', body: stage }]}
>
  {#snippet controls(_, tab)}
    {#if tab === 'stage'}
      <RadioRow
        label="Sync mode"
        options={SYNCS.map((mode) => [mode, mode] as const)}
        value={sync}
        onchoose={(mode) => (sync = mode)}
      />
      <span class="ui-note">{MODES[sync]}</span>
    {/if}
  {/snippet}
</Figure>

{#snippet stage()}<OrderRows state={player.state} />{/snippet}
