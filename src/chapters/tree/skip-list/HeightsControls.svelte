<script lang="ts">
// The controls of the Heights tab, which search for or insert any letter and set all heights.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { setHeights } from './heights.ts';
import { flipCoins, HEIGHTS, type skipList } from './scenario.ts';
import { KEYS, LEVELS, NODES_MAX } from './world.ts';

let { player }: { player: PlayerOf<typeof skipList> } = $props();

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
/** Each value has one digit per node. */
const PRESETS = [
  [HEIGHTS.join(''), 'Random'],
  ['1'.repeat(KEYS.length), 'All short'],
  [String(LEVELS).repeat(KEYS.length), 'All tall'],
] as const;

let key = $state('w');
/** A counter that seeds the next coin flips. */
let flips = 1;

const built = $derived(player.run.history.actions.find((action) => action.do === 'build'));
const insert = () => player.act({ do: 'insert', key, height: flipCoins(200 + flips++)[0] ?? 1 });
</script>

<SelectField label="Letter" options={LETTERS} value={key} onchoose={(letter) => (key = letter)} />
<button class="action" type="button" onclick={() => player.act({ do: 'search', key })}>
  Search
</button>
<button
  class="action"
  type="button"
  disabled={player.state.nodes.length >= NODES_MAX}
  onclick={insert}
>
  Insert
</button>
<RadioRow
  label="Heights"
  options={PRESETS}
  value={built?.heights.join('')}
  onchoose={(digits) => setHeights(player, [...digits].map(Number))}
/>
<button class="action" type="button" onclick={() => setHeights(player, flipCoins(++flips))}>
  Flip all
</button>
