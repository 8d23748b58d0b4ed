<script lang="ts">
// The order figure, which compares lookups and range scans in a hash table and a sorted list.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import TextField from '../../../kit/ui/TextField.svelte';
import { TypedValue } from '../../../kit/ui/typed-value.svelte.ts';
import { RANGE } from './keys.ts';
import ScanStage from './ScanStage.svelte';
import { order } from './scenario.ts';
import { KEY_CHARACTERS_MAX } from './world.ts';

const player = new Player(order);

const latest = $derived(player.run.history.actions.findLast((one) => 'from' in one) ?? RANGE);
const from = new TypedValue(player, () => latest.from);
const to = new TypedValue(player, () => latest.to);

function scan(event: SubmitEvent): void {
  event.preventDefault();
  player.act({ do: 'scan', from: from.value, to: to.value });
}
</script>

{#snippet stage()}<ScanStage {player} />{/snippet}

<Figure
  {player}
  {stage}
  question="How do you find a range of keys?"
  stageLabel="Scan"
  actions={(_, tab) => (tab === 'console' ? [] : player.buttons)}
  tabs={[{ id: 'console', label: 'Console', body: stage }]}
>
  {#snippet controls(_, tab)}
    {#if tab === 'console'}
      <form class="ui-row" onsubmit={scan}>
        <TextField
          label="from"
          bind:value={from.value}
          maxlength={KEY_CHARACTERS_MAX}
          characters={4}
        />
        <TextField
          label="up to"
          bind:value={to.value}
          maxlength={KEY_CHARACTERS_MAX}
          characters={4}
        />
        <button class="action" data-primary>Scan</button>
      </form>
    {/if}
  {/snippet}
</Figure>
