<script lang="ts">
// Lets the reader put a key of their own, which restarts the figure, and then run the background work.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { Steady } from '../../../kit/ui/steady.svelte.ts';
import { FIRST_KEY, KEY, type onePut, SETTLE } from './scenario.ts';

let { player }: { player: PlayerOf<typeof onePut> } = $props();

const uid = $props.id();
const key = $derived(player.state.key || FIRST_KEY);
const { done, group } = $derived(player.state.began);
// svelte-ignore state_referenced_locally (a figure keeps its player)
const work = new Steady(player, () => done !== undefined && group === undefined);
const hasWork = $derived(work.value);
let typed = $state('');

function put(event: SubmitEvent): void {
  event.preventDefault();
  const wanted = typed.trim().toLowerCase() || key;
  if (KEY.test(wanted)) player.actInstead([{ do: 'send', key: wanted }]);
}
</script>

<form class="ui-field" onsubmit={put}>
  <label for="{uid}-key">Your key</label>
  <input
    id="{uid}-key"
    class="control control-mono"
    type="text"
    size="9"
    style:font-size="1rem"
    placeholder={key}
    pattern={'[A-Za-z0-9]{1,8}'}
    title="Up to eight letters and digits"
    autocomplete="off"
    autocapitalize="off"
    autocorrect="off"
    spellcheck="false"
    bind:value={typed}
  />
  <button class="action" type="submit" data-primary={hasWork ? undefined : ''}>Put</button>
</form>
<button
  class="action"
  type="button"
  data-primary={hasWork ? '' : undefined}
  disabled={done === undefined}
  title={done === undefined ? 'No put has been acknowledged yet.' : undefined}
  onclick={() => player.actInstead([{ do: 'send', key }, SETTLE])}
>
  {player.scenario.label(SETTLE)}
</button>
