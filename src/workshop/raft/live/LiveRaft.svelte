<script lang="ts">
// The reader's Raft in the live cluster view, where they can break it by hand. It shares its parts
// and its layout with labs/live, but the run is in a worker, because the code is the reader's.
import { onMount } from 'svelte';
import { LivePlayer } from '../../../kit/play/live-player.svelte.ts';
import Icon from '../../../kit/ui/Icon.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import LiveFigure from '../../../kit/ui/LiveFigure.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import LiveChart from '../../../systems/database/draw/LiveChart.svelte';
import type { Replay } from '../judge/replay.ts';
import { savedRaftCode } from '../saved-code.ts';
import { type CodeChoice, choicesOf, SOLUTIONS } from './code-choices.ts';
import { connect } from './run/connection.ts';
import type { Poster } from './run/poster.ts';
import { RaftSource } from './run/raft-source.svelte.ts';
import type { Action } from './run/setup.ts';
import ConsoleOutput from './view/ConsoleOutput.svelte';
import EndingPanel from './view/EndingPanel.svelte';
import { narrate } from './view/narration.ts';
import RaftMap from './view/RaftMap.svelte';
import ServerTable from './view/ServerTable.svelte';

interface Props {
  /** One poster for each cluster size that the reader can choose. */
  posters: readonly Poster[];
}
let { posters }: Props = $props();

const POSTER_CHOICE = SOLUTIONS[0] as CodeChoice;

let ready = $state(false);
let choices = $state.raw(SOLUTIONS);
let choice = $state.raw(POSTER_CHOICE);
/** The code of the current run. */
let code = $state('');
let posterIndex = $state(0);
let labelsAll = $state(false);
let shownReplay: Replay | undefined = $state.raw();
let choicesLoaded: Promise<void> | undefined;

const poster = $derived(posters[posterIndex] as Poster);
// svelte-ignore state_referenced_locally (`open` passes the later posters)
const source = new RaftSource(poster, chosenCode, connect);
const player = new LivePlayer(source);

const atTicks = $derived(player.frame.atTicks);
const view = $derived(player.frame.view);
const replay = $derived(source.ending?.replay);
const isBroken = $derived(view.severed.length > 0 || view.servers.some(({ isUp }) => !isUp));
const condition = $derived.by(() => {
  if (source.phase !== 'poster') return narrate(view);
  const next = choice === POSTER_CHOICE ? 'it' : choice.name;
  return `The map shows ${POSTER_CHOICE.name}. Press Start to run ${next} on ${view.servers.length} servers, or begin by killing the leader.`;
});
const caption = $derived(player.pace(condition));

onMount(() => {
  choicesLoaded = savedRaftCode().then((saved) => {
    choices = choicesOf(saved);
    if (choice === POSTER_CHOICE) choice = choices[0] ?? choice;
    ready = true;
  });
});

async function chosenCode(): Promise<string> {
  await choicesLoaded;
  code = await choice.code();
  return code;
}

function startOver(): void {
  player.open(poster);
  if (player.isStill) void player.settle();
  else player.play();
}

function toggleReplay(): void {
  shownReplay = replay === shownReplay ? undefined : replay;
}

const act = (action: Action): void => void player.act(action);
</script>

<LiveFigure
  {player}
  question="Can you break your Raft?"
  isReady={ready}
  onstartover={startOver}
  data-live="raft"
>
  {#snippet head()}
    <select
      class="control live-choice"
      aria-label="Code to run"
      value={choice.label}
      onchange={({ currentTarget }) => {
        choice = choices[currentTarget.selectedIndex] ?? choice;
        player.open(poster);
      }}
    >
      {#each choices as { label } (label)}<option value={label}>{label}</option>{/each}
    </select>
  {/snippet}
  <div class="live-body">
    <p class="live-total">
      <span>Completed calls</span>
      <b>{view.callCount}</b>
      {#if source.ending?.violated}<strong class="ui-bad">check failed</strong>{:else}<span>
          no violation
        </span>{/if}
    </p>
    <div class="live-actions" role="group" aria-label="Actions">
      <LiveButton
        data-primary
        isAvailable={view.leader !== undefined && !source.ending}
        onpress={() => act({ do: 'kill' })}
      >
        Kill the leader
      </LiveButton>
      <LiveButton isAvailable={isBroken && !source.ending} onpress={() => act({ do: 'repair' })}>
        Repair all
      </LiveButton>
    </div>
    <div class="cluster">
      <div class="live-map">
        {#key poster}
          <RaftMap {view} {atTicks} {labelsAll} {act} isStill={player.isStill} />
        {/key}
        <p class="live-hint">Select a server or cut a cable.</p>
        {#if source.phase === 'poster'}
          <button class="action live-start" type="button" onclick={() => player.play()}>
            <Icon name="play" size={18} />Start
          </button>
        {:else if source.phase !== 'ready'}
          <p class="live-overlay ui-row ui-panel" role="status">
            {source.phase === 'starting' ? 'Starting' : 'Replaying'}…
          </p>
        {/if}
      </div>
      <div class="details ui-stack">{@render details()}</div>
    </div>
    <div class="figure-caption" aria-live="polite">
      {#if source.ending}<EndingPanel ending={source.ending} {code} />{:else}<Prose
          text={caption}
        />{/if}
      {#if replay}
        <button
          class="action replay"
          type="button"
          aria-expanded={replay === shownReplay}
          onclick={toggleReplay}
        >
          {replay === shownReplay ? 'Hide' : 'Show'} the replay
        </button>
      {/if}
    </div>
    <div class="live-chart">
      <LiveChart
        samples={player.samples}
        index={player.cursor}
        sampleTicks={source.sampleTicks}
        actions={source.actions}
      />
    </div>
    <div class="live-tools ui-spread">
      <select
        class="control"
        aria-label="Cluster size"
        onchange={({ currentTarget }) => {
          posterIndex = currentTarget.selectedIndex;
          player.open(poster);
        }}
      >
        {#each posters as { view: { servers } } (servers.length)}<option>
            {servers.length} servers
          </option>{/each}
      </select>
      <label class="ui-field"><input type="checkbox" bind:checked={labelsAll} />All labels</label>
    </div>
  </div>
  {#snippet foot()}
    <div class="details last ui-stack">{@render details()}</div>
  {/snippet}
</LiveFigure>
{#if replay && replay === shownReplay}
  <Lazy
    load={() => import('../figure/ReplayFigure.svelte')}
    props={{ replay, code, onselectline: () => {} }}
  />
{/if}

{#snippet details()}
  <ServerTable servers={view.servers} />
  <ConsoleOutput lines={view.output} />
{/snippet}

<style>
.replay {
  margin-block: var(--space-2) var(--space-1);
}

/* On a phone the details are last, so that the playback controls stay close to the map. */
@container figure (width < 48rem) {
  .cluster > .details {
    display: none;
  }

  .details {
    padding: var(--space-2) var(--space-3) var(--space-3);
    border-top: 1px solid var(--line);
  }
}

@container figure (width >= 48rem) {
  .cluster {
    grid-area: map;
  }

  .details {
    margin-top: var(--space-2);
  }

  .details.last {
    display: none;
  }
}
</style>
