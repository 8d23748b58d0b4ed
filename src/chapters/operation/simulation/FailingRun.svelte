<script lang="ts">
// Figure: a run that ends in a violation, with a button for each of the two conflicting events.

import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import LogMap from '../../../systems/raft/draw/logs/LogMap.svelte';
import RaftCluster from '../../../systems/raft/draw/RaftCluster.svelte';
import { fullView } from '../../../systems/raft/draw/view.ts';
import type { RaftScenario } from '../../../systems/raft/scenario.ts';

let { player }: { player: PlayerOf<RaftScenario> } = $props();

function actions() {
  const last = player.entries.at(-1)?.event;
  const conflict = last?.type === 'sim.violation' ? last.entries : [];
  return conflict.map((entry, at) => ({
    label: at === 0 ? 'First event of the conflict' : 'Second event',
    action: () => player.seek(entry + 1),
    isSuggested: player.cursor !== entry + 1,
  }));
}

/** The figure appears without any scrolling, so it must ask for the margin. */
function enterMargin({ firstElementChild }: Element): void {
  firstElementChild?.dispatchEvent(new Event('figure-reveal', { bubbles: true }));
}
</script>

{#snippet logs()}<LogMap {player} />{/snippet}

<div style:--scene-height="16rem" style:--scene-height-wide="16.5rem" {@attach enterMargin}>
  <Figure
    {player}
    question="What went wrong?"
    stageLabel="Servers"
    tabs={[{ id: 'logs', label: 'Logs', body: logs }]}
    {actions}
  >
    {#snippet stage({ state, nowTicks })}
      <RaftCluster view={{ ...fullView(state), clients: [] }} {nowTicks} />
    {/snippet}
  </Figure>
</div>
