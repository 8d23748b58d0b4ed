<script lang="ts" module>
import { ReactiveRun } from './run/reactive-run.svelte.ts';
import { replay } from './run/replay.ts';
import { SANDBOX } from './run/sandbox.ts';

/** The run that the server renders as the poster, and that the browser continues. */
let opening: ReactiveRun | undefined = new ReactiveRun(SANDBOX);
await replay(opening, opening.openTicks);

function takeOpening(): ReactiveRun {
  const run = opening ?? new ReactiveRun(SANDBOX);
  run.advanceTo(run.openTicks);
  if (!import.meta.env.SSR) opening = undefined;
  return run;
}
</script>

<script lang="ts">
// The live cluster: an endless run of the distributed database that the reader can break, rewind
// and zoom into. docs/decisions/0034-live-cluster.md explains the design.
import { onMount, tick, untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import { moneyIn } from '../../kit/worlds/database/state.ts';
import Icon from '../../kit/ui/Icon.svelte';
import Lazy from '../../kit/ui/Lazy.svelte';
import { CaptionPacer } from '../../kit/play/caption-pacer.ts';
import { figureOfLink, reveal } from '../../kit/play/link-figure.ts';
import IncidentLayout from './incidents/IncidentLayout.svelte';
import { INCIDENTS } from './incidents/incidents.ts';
import {
  type LiveMoment,
  liveLink,
  openLiveLink,
  REPLAY_IDS,
  seedOfLink,
} from './run/live-link.ts';
import { LivePlayer } from './run/live-player.svelte.ts';
import type { LiveSetup } from './run/setup.ts';
import { actionName } from './view/faults.ts';
import LiveActions from './view/LiveActions.svelte';
import LiveChart from '../../kit/draw/cluster/LiveChart.svelte';
import LiveMap from './view/LiveMap.svelte';
import LiveTransport from '../../kit/ui/LiveTransport.svelte';
import { narrate } from './view/narration.ts';
import type { ZoomPath } from './zoom/instant.ts';

const SETUPS: readonly LiveSetup[] = [SANDBOX, ...INCIDENTS.map(({ setup }) => setup)];
const LINKED_IDS = [...SETUPS.map(({ id }) => id), ...REPLAY_IDS];

const uid = $props.id();
const player = new LivePlayer(takeOpening());
const pacer = new CaptionPacer();
const reducedMotion = new MediaQuery('prefers-reduced-motion: reduce');
/** A press on Play before hydration is replayed afterward, and must not pause the cluster. */
const isPlayQueued =
  !import.meta.env.SSR &&
  document.querySelector('[data-live] [data-control="play"][data-taken]') !== null;
/** Hydration resets the menu, so a choice that was made while the scripts loaded is read first. */
const earlyChoice = import.meta.env.SSR
  ? undefined
  : INCIDENTS.find(({ id }) => document.querySelector(`[data-live] [value="${id}"]:checked`));

let root = $state() as HTMLElement;
let ready = $state(false);
let hasStarted = $state(false);
let showsHousekeeping = $state(false);
let closeup: ZoomPath | undefined = $state.raw();
let notice = $state('');
let sharedUrl = $state('');

const run = $derived(player.run);
const setup = $derived(run.setup);
const incident = $derived(INCIDENTS.find(({ id }) => id === setup.id));
const frame = $derived(player.frame);
/** An incident's state changes faster than anyone can read, so it is sampled during playback. */
const isSampled = $derived(
  incident !== undefined && player.playing && player.progress === undefined,
);
const database = $derived(isSampled ? run.sampledState : frame.state);
const total = $derived(moneyIn(database));
const commits = $derived(database.ended.committed);
const samples = $derived(player.timeline.samples);
const actions = $derived(run.history.actions);
const marks = $derived(
  actions.map(({ atTicks, action }) => ({ atTicks, name: actionName(action) })),
);
/** The condition follows the state, so frames without an event or a sample do not recompute it. */
const condition = $derived(
  narrate({ state: database, atTicks: untrack(() => frame.atTicks) }, setup, actions, samples),
);
const caption = $derived(
  pacer.pace(condition, frame.atTicks / setup.ticksPerMs, player.playing, actions),
);

$effect(() => {
  if (!player.playing) return;
  hasStarted = true;
  sharedUrl = '';
  notice = '';
});

onMount(() => {
  if (earlyChoice) void startOver(earlyChoice.setup).then(() => (ready = true));
  else
    void openLink().then((isLinked) => {
      ready = true;
      const startsItself = !isLinked || document.documentElement.hasAttribute('data-alone');
      if (startsItself && !isPlayQueued && !reducedMotion.current) player.play();
    });
  return player.mount(root);
});

/** Shows the moment that the URL names. Returns false if the URL is not a link to this figure. */
async function openLink(): Promise<boolean> {
  const { hash } = location;
  const id = figureOfLink(hash) ?? '';
  if (!LINKED_IDS.includes(id)) return false;
  reveal(root);
  player.pause();
  closeup = undefined;
  try {
    const linked =
      SETUPS.find((one) => one.id === id) ??
      (await import('./run/replays.ts')).replaySetup(id, seedOfLink(hash));
    const moment = openLiveLink(hash, linked);
    notice = typeof moment === 'string' ? moment : '';
    if (typeof moment !== 'string') await player.open(linked, moment);
  } catch {
    notice = 'This link contains a run that can’t be replayed.';
  }
  return true;
}

async function startOver(next: LiveSetup): Promise<void> {
  if (LINKED_IDS.includes(figureOfLink(location.hash) ?? ''))
    history.replaceState(history.state, '', location.pathname + location.search);
  closeup = undefined;
  notice = '';
  sharedUrl = '';
  await player.open(next);
  // An incident needs the whole height of the screen.
  if (next !== SANDBOX) reveal(root);
  if (!reducedMotion.current) player.play();
}

async function share(): Promise<void> {
  player.pause();
  notice = '';
  try {
    sharedUrl = new URL(liveLink({ history: run.history, atTicks: frame.atTicks }), location.href)
      .href;
    history.replaceState(history.state, '', sharedUrl);
    notice = 'The link is in the address bar.';
    await navigator.clipboard.writeText(sharedUrl);
    notice = 'Link copied. It opens the cluster at this exact moment.';
  } catch (error) {
    if (!notice) notice = (error as Error).message;
  }
}

const loadZoom = () => import('./zoom/Zoom.svelte');

/** The map stays until the zoom's code has loaded. If loading fails, `Lazy` reports it. */
async function zoomIn(to: ZoomPath): Promise<void> {
  player.pause();
  await Promise.all([player.settle(), loadZoom().catch(() => undefined)]);
  closeup = to;
}

async function zoomOut(): Promise<void> {
  const opener = closeup?.node ? `[data-machine="${closeup.node}"]` : '[data-follow]';
  closeup = undefined;
  await tick();
  root.querySelector<HTMLElement>(opener)?.focus();
}

const act = (...chosen: DatabaseAction[]): void => void player.act(...chosen);

function branchName({ history }: LiveMoment): string {
  const last = history.actions.at(-1);
  return last ? actionName(last.action) : 'no faults';
}
</script>

<svelte:window onhashchange={openLink} />

<figure
  class="figure not-content live"
  data-live="live"
  data-opens={LINKED_IDS.join(' ')}
  data-width="full"
  data-state={ready ? 'ready' : 'loading'}
  aria-labelledby="{uid}-question"
  bind:this={root}
>
  <header class="figure-head">
    <p class="figure-question" id="{uid}-question">
      {incident
        ? `Incident: ${incident.title}`
        : (setup.replay?.title ?? 'Can you make this bank lose money?')}
    </p>
    <select
      class="control live-choice"
      aria-label="Scenario"
      value={setup.id}
      onchange={({ currentTarget }) => startOver(SETUPS[currentTarget.selectedIndex] ?? SANDBOX)}
    >
      <option value={SANDBOX.id}>
        {setup === SANDBOX ? 'Fix an incident…' : 'Back to free play'}
      </option>
      {#each INCIDENTS as { id, title }, place (id)}<option value={id}>
          {place + 1}. {title}
        </option>{/each}
      {#if setup.replay}<option value={setup.id} disabled>Linked run</option>{/if}
    </select>
  </header>
  <IncidentLayout {run} {incident} isHidden={closeup !== undefined}>
    {#if closeup}
      <div class="figure-stage">
        <Lazy
          load={loadZoom}
          props={{ player, start: closeup, isStill: reducedMotion.current, onclose: zoomOut }}
        />
      </div>
    {:else}
      <div class="live-body">
        {#if !incident}
          <p class="live-total">
            <span>Total balance</span>
            <b>{total === undefined ? '–' : `$${total}`}</b>
            <span>after {commits.toLocaleString('en')} commits</span>
          </p>
          <LiveActions state={database} {setup} {act} />
        {/if}
        <div class="live-map">
          {#key setup}
            <LiveMap
              {frame}
              state={database}
              {setup}
              {showsHousekeeping}
              {act}
              isPlaying={player.playing}
              isStill={reducedMotion.current}
              onzoom={(node) => zoomIn({ node })}
              onfollow={(transaction) => zoomIn({ transaction })}
            />
          {/key}
          <p class="live-hint">Select a server<span>, cut a cable</span> or drag a range.</p>
          {#if player.progress !== undefined}
            <p class="live-overlay ui-row ui-panel" role="status">
              Replaying <progress value={player.progress} aria-label="Replay"></progress>
            </p>
          {:else if !hasStarted && !sharedUrl}
            <button class="action live-start" type="button" onclick={() => player.play()}>
              <Icon name="play" size={18} />Start
            </button>
          {/if}
        </div>
        <p class="figure-caption" aria-live="polite">{caption}</p>
        <div class="live-chart">
          <LiveChart
            {samples}
            index={player.index}
            sampleTicks={setup.sampleTicks}
            actions={marks}
          />
        </div>
        <div class="live-tools ui-spread">
          {#if incident}<LiveActions state={database} {setup} {act} />{/if}
          <button class="action" type="button" data-follow onclick={() => zoomIn({})}>
            Follow a transfer
          </button>
          <label class="ui-field">
            <input type="checkbox" bind:checked={showsHousekeeping} />Heartbeats
          </label>
        </div>
      </div>
    {/if}
  </IncidentLayout>
  <div class="figure-controls">
    <LiveTransport
      {player}
      sampleTicks={setup.sampleTicks}
      actions={marks}
      onreset={() => startOver(setup.replay ? SANDBOX : setup)}
      onshare={share}
    />
  </div>
  {#if player.branches.length > 0}
    <div class="branches" role="group" aria-label="Other branches">
      {#each player.branches as branch (branch)}
        <button class="branch" type="button" onclick={() => player.switchTo(branch)}>
          Return to the branch with {branchName(branch)}
        </button>
      {/each}
    </div>
  {/if}
  <p class="figure-note" role="status" hidden={!notice}>{notice}</p>
  {#if sharedUrl}
    <Lazy
      load={() => import('../../kit/ui/SharePanel.svelte')}
      props={{ figure: root, url: sharedUrl }}
    />
  {/if}
</figure>
