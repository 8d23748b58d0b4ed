<script lang="ts" module>
// The crash figure: a power cut at any event of a run, and the prefix that recovery makes of the log.
import { prepare } from '../../../kit/play/history.ts';
import { crashAnywhere, TORN } from './scenario.ts';

await prepare(crashAnywhere);
</script>

<script lang="ts">
import { cutAndRestart } from '../../../kit/play/crash.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { crash, restartOf } from './commands.ts';
import RecoveryStage from './RecoveryStage.svelte';

const SURVIVALS = [
  ['torn', 'torn'],
  ['nothing', 'lost'],
  ['everything', 'kept'],
] as const;

const player = new Player(crashAnywhere);
const { isLying, store } = $derived(player.state);

const buttons = $derived([
  {
    action: () => cutAndRestart(player, restartOf(player)),
    label: 'Cut the power',
    kind: 'fault' as const,
  },
  {
    action: () => crash(player, isLying ? TORN : { do: 'restart', survive: 'nothing' }, !isLying),
    label: isLying ? 'Use an honest disk' : 'Use a lying disk',
  },
]);

const promised = $derived(store.writes.findLastIndex((write) => write.promised) + 1);
const recovered = $derived(
  store.phase === 'running' ? store.writes.findLastIndex(({ fate }) => fate === 'survived') + 1 : 0,
);
</script>

<Figure
  {player}
  question="If the power fails now, which writes survive?"
  stopsAtEvents
  stageHeight="19.5rem"
  actions={() => buttons}
>
  {#snippet stage()}
    <div class="stage">
      <RecoveryStage {player} />
      <p class="prefix" data-concept="durable" data-part="promised" style:--count={promised}>
        {#if promised > 0}acknowledged as durable{/if}
      </p>
      <p class="prefix" data-concept="committed" data-part="recovered" style:--count={recovered}>
        {#if recovered > 0}recovered{/if}
      </p>
    </div>
  {/snippet}
  {#snippet controls()}
    <RadioRow
      label="Unsynced data is"
      options={SURVIVALS}
      value={restartOf(player).survive}
      onchoose={(survive) => crash(player, { ...TORN, survive })}
    />
  {/snippet}
</Figure>

<style>
.stage {
  --indent: 3rem;
  --record-width: calc((100cqi - var(--indent) - 2.5rem) / 6);
  --card-height: calc(3rem + var(--stage-spare) / 6);
  --card-text: clamp(var(--text-ui), 3cqi, 1.125rem);
  container-type: inline-size;
}

/* A bar spans the first records of the log. */
.prefix {
  height: 1.3rem;
  margin: 3px 0 0 calc(var(--indent) + var(--space-2) + var(--stroke));
  padding-block-start: 4px;
  background: linear-gradient(var(--tone) 0 0) 0 0 /
    max(0px, var(--count) * (var(--record-width) + 4px) - 4px) 4px no-repeat;
  font-size: var(--text-label);
  font-weight: 600;
  line-height: 1.2;
}
</style>
