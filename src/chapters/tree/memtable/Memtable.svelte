<script lang="ts" module>
// The memtable figure, which follows puts and deletes from the memtable through a flush to level 0.
import { prepare } from '../../../kit/play/history.ts';
import { DELETED_KEY, keyButtons, memtable, openingButtons } from './scenario.ts';

await prepare(memtable);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import FlushStage from './FlushStage.svelte';
import { KEYS } from './world.ts';

let key = $state(DELETED_KEY);
</script>

{#snippet stage(player: PlayerOf<typeof memtable>)}<FlushStage now={player.state} />{/snippet}

<Figure
  scenario={memtable}
  question="Where do writes and deletes go?"
  {stage}
  stageLabel="Flush"
  stageHeight="24rem"
  tabs={[{ id: 'console', label: 'Console', body: stage }]}
  actions={({ state, buttons }, tab) =>
    tab === 'stage' ? openingButtons(state) : [...buttons, ...keyButtons(state, key)]}
>
  {#snippet controls(_, tab)}
    {#if tab !== 'stage'}
      <SelectField label="Key" options={KEYS} value={key} onchoose={(chosen) => (key = chosen)} />
    {/if}
  {/snippet}
</Figure>
