<script lang="ts">
// Figure: an INSERT becomes keys, and the keys become one log record.

import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import RowsStage from './RowsStage.svelte';
import { firstInsert, rows } from './scenario.ts';
</script>

<Figure scenario={rows} question="Where does a row go?" stageHeight="24rem">
  {#snippet stage(player)}
    <RowsStage state={player.state} />
  {/snippet}
  {#snippet controls(player)}
    <RadioRow
      label="Indexes"
      options={[0, 1, 2].map((count) => [count, String(count)] as const)}
      value={player.state.indexCount}
      onchoose={(count) => player.actInstead(firstInsert(count))}
    />
  {/snippet}
</Figure>
