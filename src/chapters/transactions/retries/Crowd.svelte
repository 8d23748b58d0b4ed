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
import { CONTENDED, PROGRAM_NAMES, runOf, THINK_MS } from './scenario.ts';

const player = new Player(crowd);
player.expectInstead([CONTENDED]);
const { thinkMs, program } = $derived(settingsOf(player));

const buttonOf = (label: string, run = CONTENDED) => ({
  label,
  action: () => player.actInstead([run]),
});

/** The one button causes the contention, and then removes it. */
function nextButton() {
  if (thinkMs === 0) return buttonOf(`Think for ${CONTENDED.thinkMs} ms`);
  if (program === 'add') return buttonOf('Use get and put', runOf(thinkMs));
  return buttonOf('Add without reading', runOf(thinkMs, 'add'));
}
</script>

<Figure
  {player}
  question="How fast can twenty clients update one counter?"
  storyPresses={2}
  actions={() => [nextButton()]}
>
  {#snippet stage()}<CrowdStage {player} />{/snippet}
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
