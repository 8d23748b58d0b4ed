<script lang="ts" module>
// Figure: twenty clients contend for one counter.
import { prepare } from '../../../kit/play/history.ts';
import { crowd } from './scenario.ts';

await prepare(crowd);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf, showWith } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import CrowdStage from './CrowdStage.svelte';
import { PROGRAMS } from './crowd.ts';
import { CONTENDED, PROGRAM_NAMES, THINK_MS } from './scenario.ts';

const player = new Player(crowd);
player.expectInstead([CONTENDED]);
const { thinkMs, program } = $derived(settingsOf(player));

/** The one button causes the contention, and then removes it. */
function nextButton() {
  const isContended = thinkMs > 0 && program !== 'add' && player.state.counter !== undefined;
  return isContended
    ? { label: 'Use an atomic add', action: () => playWith(player, { program: 'add' }) }
    : { label: `Think for ${CONTENDED.thinkMs} ms`, action: () => player.actInstead([CONTENDED]) };
}
</script>

<Figure
  {player}
  question="Twenty clients share one counter. How much of their work is wasted?"
  actions={() => [nextButton()]}
>
  {#snippet stage()}<CrowdStage state={player.state} />{/snippet}
  {#snippet controls()}
    <label class="ui-field">
      <span>Think time <b>{thinkMs} ms</b></span>
      <input
        type="range"
        max={THINK_MS.length - 1}
        value={THINK_MS.indexOf(thinkMs)}
        aria-valuetext="{thinkMs} ms"
        onkeydown={(event) => event.stopPropagation()}
        oninput={({ currentTarget }) =>
          showWith(player, { thinkMs: THINK_MS[Number(currentTarget.value)] ?? 0 })}
      />
    </label>
    <SelectField
      label="Program"
      options={PROGRAMS}
      value={program}
      textOf={(name) => PROGRAM_NAMES[name]}
      onchoose={(name) => playWith(player, { program: name })}
    />
  {/snippet}
</Figure>

<style>
label {
  flex: 1 0 17rem;
}

span {
  width: 7.5rem;
}
</style>
