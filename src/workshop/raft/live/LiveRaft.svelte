<script lang="ts">
// The reader's Raft in the live cluster view, where they can break it by hand. It shares its parts
// and its layout with labs/live, but the run is in a worker, because the code is the reader's.
import { onMount } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import LiveChart from '../../../kit/draw/cluster/LiveChart.svelte';
import { TICKS_PER_MS } from '../../../kit/engine.ts';
import { CaptionPacer } from '../../../kit/play/caption-pacer.ts';
import Icon from '../../../kit/ui/Icon.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import LiveTransport from '../../../kit/ui/LiveTransport.svelte';
import type { Replay } from '../judge/replay.ts';
import { savedRaftCode } from '../saved-code.ts';
import { type CodeChoice, choicesOf, SOLUTIONS } from './code-choices.ts';
import { connect } from './run/connection.ts';
import type { Poster } from './run/poster.ts';
import { RaftPlayer, SLOWDOWN } from './run/raft-player.svelte.ts';
import { type Action, SAMPLE_MS } from './run/setup.ts';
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

const SAMPLE_TICKS = SAMPLE_MS * TICKS_PER_MS;
const POSTER_CHOICE = SOLUTIONS[0] as CodeChoice;

const uid = $props.id();
const pacer = new CaptionPacer();
const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');

let root = $state() as HTMLElement;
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
// svelte-ignore state_referenced_locally (`reset` passes the later posters)
const player = new RaftPlayer(poster, chosenCode, connect);

const atTicks = $derived(player.frame.atTicks);
const view = $derived(player.frame.view);
const samples = $derived(player.timeline.frames);
const replay = $derived(player.ending?.replay);
const isBroken = $derived(view.severed.length > 0 || view.servers.some(({ isUp }) => !isUp));
const condition = $derived.by(() => {
  if (player.phase !== 'poster') return narrate(view);
  const next = choice === POSTER_CHOICE ? 'it' : choice.name;
  return `The map shows ${POSTER_CHOICE.name}. Press Start to run ${next} on ${view.servers.length} servers, or begin by killing the leader.`;
});

const nowMs = $derived((SLOWDOWN * atTicks) / TICKS_PER_MS);
const caption = $derived(pacer.pace(condition, nowMs, player.playing, player.marks));

onMount(() => {
  choicesLoaded = savedRaftCode().then((saved) => {
    choices = choicesOf(saved);
    if (choice === POSTER_CHOICE) choice = choices[0] ?? choice;
    ready = true;
  });
  return player.mount(root);
});

async function chosenCode(): Promise<string> {
  await choicesLoaded;
  code = await choice.code();
  return code;
}

function startOver(): void {
  player.reset(poster);
  if (reducedMotion.current) void player.settle();
  else player.play();
}

function toggleReplay(): void {
  shownReplay = replay === shownReplay ? undefined : replay;
}

const act = (action: Action): void => player.act(action);
</script>

<figure
  class="figure not-content live"
  data-live="raft"
  data-width="full"
  data-state={ready ? 'ready' : 'loading'}
  aria-labelledby="{uid}-question"
  bind:this={root}
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">Can you break your Raft?</p>
    <select
      class="control live-choice"
      aria-label="Code to run"
      value={choice.label}
      onchange={({ currentTarget }) => {
        choice = choices[currentTarget.selectedIndex] ?? choice;
        player.reset(poster);
      }}
    >
      {#each choices as { label } (label)}<option>{label}</option>{/each}
    </select>
  </header>
  <div class="live-body">
    <p class="live-total">
      <span>Completed calls</span>
      <b>{view.callCount}</b>
      {#if player.ending?.violated}<strong class="ui-bad">check failed</strong>{:else}<span>
          no violation
        </span>{/if}
    </p>
    <div class="live-actions" role="group" aria-label="Actions">
      <LiveButton
        data-primary
        isAvailable={view.leader !== undefined && !player.ending}
        onpress={() => act({ do: 'kill' })}
      >
        Kill the leader
      </LiveButton>
      <LiveButton isAvailable={isBroken && !player.ending} onpress={() => act({ do: 'repair' })}>
        Repair all
      </LiveButton>
    </div>
    <div class="cluster">
      <div class="live-map">
        {#key poster}
          <RaftMap
            {view}
            {atTicks}
            {labelsAll}
            {act}
            isPlaying={player.playing}
            isStill={reducedMotion.current}
          />
        {/key}
        <p class="live-hint">Select a server or cut a cable.</p>
        {#if player.phase === 'poster'}
          <button class="action live-start" type="button" onclick={() => player.play()}>
            <Icon name="play" size={18} />Start
          </button>
        {:else if player.phase !== 'ready'}
          <p class="live-overlay ui-row ui-panel" role="status">
            {player.phase === 'starting' ? 'Starting' : 'Replaying'}…
          </p>
        {/if}
      </div>
      <div class="details ui-stack">{@render details()}</div>
    </div>
    <div class="figure-caption" aria-live="polite">
      {#if player.ending}<EndingPanel ending={player.ending} {code} />{:else}{caption}{/if}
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
      <LiveChart {samples} index={player.index} sampleTicks={SAMPLE_TICKS} actions={player.marks} />
    </div>
    <div class="live-tools ui-spread">
      <select
        class="control"
        aria-label="Cluster size"
        onchange={({ currentTarget }) => {
          posterIndex = currentTarget.selectedIndex;
          player.reset(poster);
        }}
      >
        {#each posters as { view: { servers } } (servers.length)}<option>
            {servers.length} servers
          </option>{/each}
      </select>
      <label class="ui-field"><input type="checkbox" bind:checked={labelsAll} />All labels</label>
    </div>
  </div>
  <div class="figure-controls">
    <LiveTransport {player} sampleTicks={SAMPLE_TICKS} actions={player.marks} onreset={startOver} />
  </div>
  <div class="details ui-stack">{@render details()}</div>
</figure>
{#if replay && replay === shownReplay}
  <Lazy
    load={() => import('../figure/ReplayFigure.svelte')}
    props={{ replay, code, online: () => {} }}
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

  figure > .details {
    display: none;
  }
}
</style>
