<script lang="ts">
// Figure: every combination of a node and a message at which it can crash during a transfer.
import { letterOf, nameOf } from '../../../kit/draw/nodes.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Bank from './Bank.svelte';
import {
  killed,
  killIn,
  MOMENTS,
  type Moment,
  SETUP,
  transfer,
  VICTIMS,
  whenCounted,
} from './transfer-scenario.ts';

/** The time span of the message diagram. A transfer takes about 10 ms. */
const WINDOW_TICKS = 16_000;

const player = new Player(transfer);
const kill = $derived(killIn(player.run.history.actions));
const { node: sender, names } = $derived(MOMENTS[kill.moment] as Moment);
const momentText = $derived(
  `${kill.moment + 1} of ${MOMENTS.length}: ${letterOf(sender)} sends ${names.join(', ')}`,
);

/** Shows the result at once, so that the reader can compare many combinations. */
function change(changed: Partial<typeof kill>): void {
  const { victim, moment } = { ...kill, ...changed };
  const actions = killed(victim, MOMENTS[moment] as Moment);
  player.replace({ ...scriptOf(transfer), actions }, `${letterOf(victim)} after ${moment + 1}`);
  player.seek(whenCounted(player.entries));
}

function replay(): void {
  player.seek(player.run.spans[SETUP.length]?.first ?? 0);
  player.play();
}
</script>

<Figure
  {player}
  question="Does it matter which node crashes, or when?"
  stageLabel="Money"
  stageHeight="27rem"
  actions={() => [{ label: 'Watch this crash', action: replay }]}
  tabs={[{ id: 'messages', label: 'Messages', body: messages }]}
>
  {#snippet stage()}<Bank state={player.state} />{/snippet}
  {#snippet controls()}
    <SelectField
      label="Kill"
      options={VICTIMS}
      value={kill.victim}
      textOf={nameOf}
      onchoose={(victim) => change({ victim })}
    />
    <label class="ui-field" style:flex="1 0 16rem">
      after message
      <input
        type="range"
        max={MOMENTS.length - 1}
        value={kill.moment}
        aria-valuetext={momentText}
        onkeydown={(event) => event.stopPropagation()}
        oninput={({ currentTarget }) => change({ moment: Number(currentTarget.value) })}
      />
    </label>
    <output class="ui-note" style:flex-basis="100%">{momentText}</output>
  {/snippet}
</Figure>

{#snippet messages()}
  <Lazy
    load={() => import('../../../kit/draw/SpaceTime.svelte')}
    props={{ state: player.state.cluster, nowTicks: player.nowTicks, windowTicks: WINDOW_TICKS }}
  />
{/snippet}
