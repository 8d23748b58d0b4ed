<script lang="ts">
// The order figure, which compares lookups and range scans in a hash table and a sorted list.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { grouped } from '../../../kit/ui/format.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { NAMES, RANGE } from './keys.ts';
import RequestForms from './RequestForms.svelte';
import ScanStage from './ScanStage.svelte';
import { SIZES } from './scale.ts';
import { order } from './scenario.ts';

const player = new Player(order);

function scanWith(keys: number): void {
  const size = SIZES.find((one) => one === keys);
  player.act(size ? { do: 'scale', size } : { do: 'scan', ...RANGE });
}
</script>

<Figure
  {player}
  question="How do you find all the names from d up to h, in order?"
  stageLabel="Scan"
  actions={(_, tab) => (tab === 'console' ? [] : player.buttons)}
  tabs={[{ id: 'console', label: 'Console', body: consoleView }]}
>
  {#snippet stage()}<ScanStage state={player.state} />{/snippet}
  {#snippet controls(_, tab)}
    {#if tab === 'console'}
      <RequestForms {player} />
    {:else}
      <RadioRow
        label="Keys"
        options={[NAMES.length, ...SIZES].map((keys) => [keys, grouped(keys)] as const)}
        value={player.state.large?.size ?? NAMES.length}
        onchoose={scanWith}
      />
    {/if}
  {/snippet}
</Figure>

{#snippet consoleView()}<ScanStage state={player.state} showsResults />{/snippet}
