<script lang="ts" module>
import { ReactiveRun } from './run/reactive-run.svelte.ts';
import { replay } from './run/replay.ts';
import { HOME_SANDBOX } from './run/sandbox.ts';

/** The run that the server renders as the poster, and that the browser continues. */
const run = new ReactiveRun(HOME_SANDBOX);
await replay(run, run.openTicks);
</script>

<script lang="ts">
// The live cluster on the home page, whose servers can be killed and restarted. It has no timeline.
import { onMount, untrack } from 'svelte';
import ClusterMap from '../../systems/database/draw/ClusterMap.svelte';
import { machineName } from '../../kit/text/names.ts';
import { LivePlayer } from '../../kit/play/live-player.svelte.ts';
import { counted } from '../../kit/text/format.ts';
import Icon from '../../kit/ui/Icon.svelte';
import LiveButton from '../../kit/ui/LiveButton.svelte';
import Menu from '../../systems/database/draw/Menu.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import { moneyIn } from '../../systems/database/state.ts';
import { leadersOf, nodeOf } from '../../systems/raft/projection/state.ts';
import { DatabaseSource } from './run/database-source.svelte.ts';
import { kill } from './view/faults.ts';
import { narrate } from './view/narration.ts';

const player = new LivePlayer(new DatabaseSource(run));
const storage = run.state.storage
  .map(({ node }) => node)
  .filter((node) => !HOME_SANDBOX.spares?.includes(node));

let root = $state() as HTMLElement;
let playButton: HTMLElement;
let ready = $state(false);
let hasStarted = $state(false);
let selected: number | undefined = $state();

const database = $derived(run.state);
const actions = $derived(run.history.actions);
const leader = $derived(leadersOf(database.cluster)[0]?.id);
const isDown = (node: number): boolean => nodeOf(database.cluster, node)?.machine === 'down';
/** A coordinator whose restart would restore the majority. */
const missing = $derived.by(() => {
  const down = database.coordinators.filter(({ node }) => isDown(node));
  return 2 * down.length >= database.coordinators.length ? down[0]?.node : undefined;
});
const target = $derived(missing ?? leader);
const condition = $derived(
  narrate(
    { state: database, atTicks: untrack(() => run.nowTicks) },
    HOME_SANDBOX,
    actions,
    run.samples,
  ),
);
const caption = $derived(player.pace(condition));

$effect(() => {
  if (player.playing) hasStarted = true;
});

onMount(() => {
  const unmount = player.mount(root);
  ready = true;
  player.autoplay();
  return unmount;
});

function start(): void {
  player.play();
  playButton.focus({ preventScroll: true });
}

function killOrRestart(node: number | undefined): void {
  if (node) void player.act(isDown(node) ? { do: 'restart', node } : kill(node));
}
</script>

<figure
  class="figure not-content home-cluster"
  data-state={ready ? 'ready' : 'loading'}
  aria-label="A bank that runs on a FerrisDB cluster"
  bind:this={root}
>
  <header>
    <p class="ui-note">
      <span>Total balance <b>${moneyIn(database)}</b></span>
      after {counted(database.ended.committed, 'commit')}
    </p>
    <LiveButton isAvailable={target !== undefined} onpress={() => killOrRestart(target)}>
      <Prose text={missing ? `Restart ${machineName(missing)}` : 'Kill the leader'} />
    </LiveButton>
    <button
      class="action"
      type="button"
      data-control="play"
      aria-label={player.playing ? 'Pause' : 'Play'}
      onclick={() => player.toggle()}
      bind:this={playButton}
    >
      <Icon name={player.playing ? 'pause' : 'play'} size={18} />
      <span><Prose text={player.playing ? 'Pause' : 'Play'} /></span>
    </button>
  </header>
  <ClusterMap
    state={database}
    nowTicks={run.nowTicks}
    transfers={run.transfers}
    isStill={player.isStill}
    isShort
    reusesElements={player.playing}
    {storage}
    {selected}
    onselect={(node) => (selected = node === selected ? undefined : node)}
  >
    {#snippet menu(place)}
      {#each selected ? [selected] : [] as node (node)}
        {const label = $derived(`${isDown(node) ? 'Restart' : 'Kill'} ${machineName(node)}`)}
        <Menu
          title="{place.tier === 'storage' ? 'Storage server' : 'Coordinator'} {machineName(node)}"
          {node}
          {place}
          items={[{ label, isFault: !isDown(node), choice: () => killOrRestart(node) }]}
          onclose={() => (selected = undefined)}
        />
      {/each}
    {/snippet}
  </ClusterMap>
  {#if !hasStarted}
    <button class="action start" type="button" data-primary onclick={start}>
      <Icon name="play" size={18} />Start the cluster
    </button>
  {/if}
  <!-- The caption changes only after a fault, so it announces nothing until the reader acts. -->
  <p class="figure-caption" aria-live="polite"><Prose text={caption} /></p>
</figure>

<style>
.home-cluster {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  padding: var(--space-3);
}

header {
  display: flex;
  gap: var(--space-2);
  align-items: center;
}

header p {
  display: grid;
  flex: 1;
  line-height: 1.1;
}

b {
  font-size: 1.5rem;
  color: var(--ink);
}

header :global(.action) {
  justify-content: center;
  min-width: 7.5rem;
  padding-inline: var(--space-2);
}

header [data-control] {
  min-width: 5.5rem;
}

/* The button appears late, because the cluster has usually started by itself before then. */
.start {
  position: absolute;
  top: 47%;
  left: 50%;
  z-index: 4;
  box-shadow: 0 0 0 4px var(--surface);
  white-space: nowrap;
  translate: -50% -50%;
  animation: appear 1.5s step-end;
}

@keyframes appear {
  from {
    visibility: hidden;
  }
}

@media (prefers-reduced-motion: reduce) {
  .start {
    animation: none;
  }
}

/* The caption has room for its longest text, so that the page below it never moves. */
.figure-caption {
  min-height: 5lh;
  padding: 0;
  border: 0;
}

@container figure (width >= 21rem) {
  .figure-caption {
    min-height: 4lh;
  }
}

@container figure (width >= 30rem) {
  .figure-caption {
    min-height: 3lh;
  }
}

/* On a phone, the map has shorter cables and no empty slots, so that it fits the first screen. */
@media (width < 32rem) {
  .home-cluster {
    gap: var(--space-1);
    padding-block: var(--space-1);
  }

  header [data-control] {
    min-width: var(--target);
  }

  .figure-caption {
    margin-top: var(--space-1);
  }

  header [data-control] span {
    display: none;
  }

  .home-cluster :global {
    .slots > .slot {
      height: 2rem;
    }

    .slots > .slot:empty {
      display: none;
    }

    .slots p {
      line-height: 1rem;
    }
  }
}
</style>
