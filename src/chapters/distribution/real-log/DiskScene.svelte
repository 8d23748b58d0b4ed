<script lang="ts">
// Draws the inside of server B: its state in memory and on disk, and the response that it holds
// back until the two agree.
import { letterOf } from '../../../kit/draw/nodes.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions, { type Button } from '../../../kit/ui/Actions.svelte';
import type { ClusterAction } from '../../../kit/worlds/raft/actions.ts';
import Scene from '../../../kit/worlds/raft/Scene.svelte';
import SceneServer from '../../../kit/worlds/raft/SceneServer.svelte';
import type { Spots } from '../../../kit/worlds/raft/scene.ts';
import type { ClusterScenario } from '../../../kit/worlds/raft/world.ts';
import { A, B, C, crash, realLog, restart } from './scenario.ts';
import { labelOf, type Saved, voterOf } from './story.ts';

let { player }: { player: PlayerOf<ClusterScenario> } = $props();

const SPOTS: Spots = { [A]: [9, 12], [B]: [50, 50], [C]: [91, 12] };
const LINKS = [
  [A, B],
  [B, C],
] as const;
/** Long enough for the fsync to complete and the vote to reach A. */
const FINISH_TICKS = 15_000;
/** The cursor at which B's vote waits for the disk. */
// svelte-ignore state_referenced_locally (the figure starts with its script)
const voteCursor = player.posterCursor;

const { node, memory, disk, held } = $derived(voterOf(player));
const buttons: Button<ClusterAction>[] = $derived([
  held === 'vote'
    ? {
        label: 'Let the fsync finish',
        action: () => player.act({ do: 'run', ticks: FINISH_TICKS }),
      }
    : { label: 'Back to the vote', action: () => player.visit(scriptOf(realLog), voteCursor) },
  memory
    ? { label: 'Crash B', action: crash, kind: 'fault' }
    : { label: 'Restart B', action: restart },
]);
</script>

{#snippet record({ term, vote, lastIndex }: Saved, concept: 'volatile' | 'durable')}
  <p class="record shape" data-concept={concept}>
    <b>{vote ? `voted for ${letterOf(vote)}` : 'no vote'}</b>
    <span>term {term}</span>
    <span>{lastIndex === 1 ? '1 log entry' : `${lastIndex} log entries`}</span>
  </p>
{/snippet}

<div class="voter">
  <Scene state={player.state} nowTicks={player.nowTicks} spots={SPOTS} links={LINKS} {labelOf}>
    <div class="machine" class:down={!memory}>
      <div data-part="memory">
        B’s memory
        {#if memory}
          {@render record(memory, 'volatile')}
        {:else}
          <p class="record shape" data-concept="lost"><b>lost</b></p>
        {/if}
      </div>
      <p class="sync" class:running={held}>
        fsync<span class="arrow"></span>{held ? 'running' : 'idle'}
      </p>
      <div data-part="disk">
        {node.diskLies ? 'B’s lying disk' : 'B’s disk'}
        {@render record(disk, 'durable')}
      </div>
    </div>
    {#each player.state.nodes as one (one.id)}
      {#if one.id === B}
        <SceneServer node={one} spot={SPOTS[B]} />
      {:else}
        <SceneServer node={one} spot={SPOTS[one.id]} side={one.id === A ? 'right' : 'left'}>
          {one.machine === 'up' ? one.role : one.machine}
        </SceneServer>
      {/if}
    {/each}
    {#if held}
      <p class="held">
        <b>{held === 'vote' ? `vote for ${letterOf(node.vote)}` : 'stored'}</b>
        <span>not sent yet: waiting for the disk</span>
      </p>
    {/if}
  </Scene>
</div>
<Actions {player} {buttons} />

<style>
.voter {
  max-width: 40rem;
  margin-inline: auto;
}

p {
  margin: 0;
}

.machine {
  position: absolute;
  inset: 50% 0 0;
  display: grid;
  grid-template-columns: 1fr auto 1fr;
  gap: var(--space-2);
  align-items: center;
  padding: var(--space-3);
  background: var(--surface);
  border: 2px solid var(--n-2);
  border-radius: 10px;
  text-align: center;
}

.down {
  border: 2px dashed var(--c-lost);
}

.record {
  display: grid;
  place-content: center;
  height: 6em;
  margin-block-start: var(--space-1);
}

.record b {
  font-size: 1.2em;
}

.sync {
  display: grid;
  gap: 2px;
  width: 3.8em;
  padding-block-start: 1.5em;
  color: var(--ink-soft);
}

.arrow {
  height: 1em;
  background: var(--line-strong);
  clip-path: polygon(0 35%, 72% 35%, 72% 0, 100% 50%, 72% 100%, 72% 65%, 0 65%);
}

.running {
  color: var(--ink);
  font-weight: 700;
}

.running .arrow {
  background: var(--c-current);
}

/* The response sits where its flight to A will start. */
.held b {
  position: absolute;
  inset: 38% auto auto 37%;
  padding: 1px 6px;
  translate: -50% -50%;
  background: var(--accent-wash);
  border: 2px dashed var(--c-current);
  border-radius: 1em;
  white-space: nowrap;
}

.held span {
  position: absolute;
  inset: auto auto calc(62% + 1.1em) 50%;
  width: 9.5em;
  translate: -50%;
  font-weight: 600;
  text-align: center;
}
</style>
