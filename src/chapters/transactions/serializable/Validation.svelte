<script lang="ts">
// Figure: validating a transaction's read set against concurrent commits.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf, showWith } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Plane from './Plane.svelte';
import { READ_NAMES } from './reads.ts';
import { validation } from './scenario.ts';

const player = new Player(validation);

const actions = () => [{ label: 'Run', action: () => playWith(player, {}) }];
</script>

<Figure {player} question="Can Ann still book the room?" {actions}>
  {#snippet stage()}<Plane {player} />{/snippet}
  {#snippet controls()}
    <SelectField
      label="Ann reads"
      options={READ_NAMES}
      value={settingsOf(player).read}
      onchoose={(read) => showWith(player, { read })}
    />
  {/snippet}
</Figure>
