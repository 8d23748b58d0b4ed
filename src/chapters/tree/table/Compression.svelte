<script lang="ts">
// The compression figure, which compares an uncompressed and a compressed table.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { rerunWith } from '../../../kit/play/settings.ts';
import Figure, { type FigureOverrides } from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import CompressionStage from './CompressionStage.svelte';
import { compression } from './compression-scenario.ts';
import { BLOCK_BYTES, VALUES, type ValueKind } from './compression-world.ts';

let {
  question = 'How much does compression save?',
  ...overrides
}: FigureOverrides<PlayerOf<typeof compression>> = $props();

const LABELS: Record<ValueKind, string> = {
  orders: 'orders, as text',
  noise: 'random bytes',
  mixed: 'text and random',
};
</script>

<Figure scenario={compression} {question} {...overrides} stageHeight="24rem">
  {#snippet stage(player)}<CompressionStage now={player.state} />{/snippet}
  {#snippet controls(player)}
    {@const write = player.run.history.actions.find((action) => action.do === 'write')}
    <!-- On a phone the menus have their own rows, whatever the length of the button's label. -->
    <div class="ui-row" style:flex="1 1 22rem">
      <SelectField
        label="Block size"
        options={BLOCK_BYTES}
        value={write?.blockBytes ?? 1024}
        onchoose={(blockBytes) => rerunWith(player, 'write', { blockBytes })}
      />
      <SelectField
        label="Values"
        options={VALUES}
        value={write?.values ?? 'mixed'}
        textOf={(values) => LABELS[values]}
        onchoose={(values) => rerunWith(player, 'write', { values })}
      />
    </div>
  {/snippet}
</Figure>
