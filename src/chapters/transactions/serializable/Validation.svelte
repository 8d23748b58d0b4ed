<script lang="ts">
// Figure: validating a transaction's read set against concurrent commits.
import { settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Calendar from './Calendar.svelte';
import { READ_NAMES } from './reads.ts';
import { commitWith } from './replan.ts';
import { validation } from './scenario.ts';
</script>

<Figure
  scenario={validation}
  question="Can Ann still book the room?"
  stageHeight="24.5rem"
  actions={(player) => [{ label: 'Commit Ann’s booking', action: () => commitWith(player, {}) }]}
>
  {#snippet stage(player)}<Calendar {player} />{/snippet}
  {#snippet controls(player)}
    <SelectField
      label="Ann reads"
      options={READ_NAMES}
      value={settingsOf(player).read}
      onchoose={(read) => commitWith(player, { read })}
    />
  {/snippet}
</Figure>
