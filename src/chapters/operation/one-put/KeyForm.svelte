<script lang="ts">
// Lets the reader put a key of their own, which restarts the figure.
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { FIRST_KEY, KEY, type PutScenario } from './scenario.ts';

let { player }: { player: PlayerOf<PutScenario> } = $props();

const uid = $props.id();
const key = $derived(player.state.key || FIRST_KEY);
let typed = $state('');

function put(event: SubmitEvent): void {
  event.preventDefault();
  const wanted = typed.trim().toLowerCase() || key;
  if (!KEY.test(wanted)) return;
  player.replace({ ...scriptOf(player.scenario), actions: [{ do: 'put', key: wanted }] }, wanted);
  player.seek(0);
  player.play();
}
</script>

<form onsubmit={put}>
  <label for="{uid}-key">Your key</label>
  <input
    id="{uid}-key"
    type="text"
    placeholder={key}
    maxlength="8"
    pattern="[A-Za-z0-9]+"
    title="Up to eight letters and digits"
    autocomplete="off"
    autocapitalize="none"
    spellcheck="false"
    bind:value={typed}
  />
  <button class="action" type="submit">Put</button>
</form>

<style>
form {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  margin-bottom: var(--space-2);
}

input {
  width: 8rem;
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--ground);
  border: 0;
  border-bottom: var(--stroke) solid var(--ink);
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}
</style>
