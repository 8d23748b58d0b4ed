<script lang="ts">
// The Modes tab of the log figure: the verdicts of all four recovery modes, and the result of one.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { recoveryOf } from './projection.ts';
import Result from './Result.svelte';
import type { logBytes } from './scenario.ts';
import Verdicts from './Verdicts.svelte';
import { DEFAULT_MODE } from './world.ts';

let { player }: { player: PlayerOf<typeof logBytes> } = $props();

const { log, recoveries } = $derived(player.state);

/** The mode that the caption describes, until the reader selects another. */
let chosen = $derived.by(() => {
  void player.run;
  const event = player.entry?.event;
  return event?.type === 'log.outcome' ? event.case : DEFAULT_MODE;
});
</script>

<div class="ui-stack" style:--result-height="7.5rem">
  <Verdicts
    {log}
    recoveries={recoveries.toReversed()}
    {chosen}
    onchoose={(mode) => (chosen = mode)}
  />
  <Result {log} recovery={recoveryOf(player.state, chosen)} />
</div>
