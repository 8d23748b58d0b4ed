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
import type { DatabaseAction } from '../../systems/database/actions.ts';
import { moneyIn } from '../../systems/database/state.ts';
import { counted } from '../../kit/text/format.ts';
import Lazy, { preload } from '../../kit/ui/Lazy.svelte';
import { LivePlayer } from '../../kit/play/live-player.svelte.ts';
import { isEmbedded } from '../../kit/page/keep-run.svelte.ts';
import { clearLink, figureOfLink, reveal } from '../../kit/play/link-figure.ts';
import IncidentLayout from './incidents/IncidentLayout.svelte';
import { INCIDENTS } from './incidents/incidents.ts';
import {
  type LiveMoment,
  liveLink,
  openLiveLink,
  REPLAY_IDS,
  seedOfLink,
} from './run/live-link.ts';
import { DatabaseSource } from './run/database-source.svelte.ts';
import type { LiveSetup } from './run/setup.ts';
import { actionName } from './view/faults.ts';
import LiveActions from './view/LiveActions.svelte';
import LiveChart from '../../systems/database/draw/LiveChart.svelte';
import LiveMap from './view/LiveMap.svelte';
import LiveFigure from '../../kit/ui/LiveFigure.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import { narrate } from './view/narration.ts';
import type { ZoomPath } from './zoom/instant.ts';

const SETUPS: readonly LiveSetup[] = [SANDBOX, ...INCIDENTS.map(({ setup }) => setup)];
const LINKED_IDS = [...SETUPS.map(({ id }) => id), ...REPLAY_IDS];

const source = new DatabaseSource(takeOpening());
const player = new LivePlayer(source);
/** Hydration resets the menu, so a choice that was made while the scripts loaded is read first. */
const earlyChoice = import.meta.env.SSR
  ? undefined
  : INCIDENTS.find(({ id }) => document.querySelector(`[data-live] [value="${id}"]:checked`));

let root = $state() as HTMLElement;
let ready = $state(false);
let showsHousekeeping = $state(false);
let closeup: ZoomPath | undefined = $state.raw();
let refusal: string | undefined = $state();

const run = $derived(source.run);
const setup = $derived(run.setup);
const incident = $derived(INCIDENTS.find(({ id }) => id === setup.id));
const question = $derived(
  incident
    ? `Incident: ${incident.title}`
    : (setup.replay?.title ?? 'Can you make this bank lose money?'),
);
const frame = $derived(player.frame);
/** An incident's state changes faster than anyone can read, so it is sampled during playback. */
const isSampled = $derived(
  incident !== undefined && player.playing && source.progress === undefined,
);
const database = $derived(isSampled ? run.sampledState : frame.state);
const total = $derived(moneyIn(database));
const commits = $derived(database.ended.committed);
const samples = $derived(player.samples);
const actions = $derived(run.history.actions);
/** The condition follows the state, so frames without an event or a sample do not recompute it. */
const condition = $derived(
  narrate({ state: database, atTicks: untrack(() => frame.atTicks) }, setup, actions, samples),
);
const caption = $derived(player.pace(condition));

onMount(async () => {
  // A chapter links to an incident with `?incident=NAME`. A share link takes precedence.
  const asked = figureOfLink(location.hash)
    ? null
    : new URLSearchParams(location.search).get('incident');
  const chosen = earlyChoice ?? INCIDENTS.find(({ name }) => name === asked);
  if (chosen) await startOver(chosen.setup);
  else if (!(await openLink()) || document.documentElement.hasAttribute('data-alone'))
    player.autoplay();
  ready = true;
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
    refusal = typeof moment === 'string' ? moment : undefined;
    if (typeof moment !== 'string') player.open({ setup: linked, moment });
    await player.settle();
  } catch {
    refusal = 'This link contains a run that can’t be replayed.';
  }
  return true;
}

/** A replay has no beginning of its own, so it gives way to the default cluster. */
async function startOver(next: LiveSetup = setup.replay ? SANDBOX : setup): Promise<void> {
  if (LINKED_IDS.includes(figureOfLink(location.hash) ?? '')) clearLink();
  closeup = undefined;
  refusal = undefined;
  player.open({ setup: next });
  await player.settle();
  // An incident needs the whole height of the screen.
  if (next !== SANDBOX) reveal(root);
  if (!player.isStill) player.play();
}

const loadZoom = () => import('./zoom/Zoom.svelte');

/** The map stays until the zoom's code has loaded. */
async function zoomIn(to: ZoomPath): Promise<void> {
  player.pause();
  await Promise.all([player.settle(), preload(loadZoom)]);
  closeup = to;
}

async function zoomOut(): Promise<void> {
  const opener = closeup?.node ? `[data-machine="${closeup.node}"]` : '[data-follow]';
  closeup = undefined;
  await tick();
  root.querySelector<HTMLElement>(opener)?.focus();
}

const act = (...chosen: DatabaseAction[]): void => void player.act(...chosen);

/** Applies the actions, and scrolls the map into view if their buttons cover it (live.css). */
function actOnMap(...chosen: DatabaseAction[]): void {
  act(...chosen);
  const { position } = getComputedStyle(root.querySelector('.live-actions') as Element);
  if (position !== 'sticky' || isEmbedded()) return;
  const behavior = player.isStill ? 'instant' : 'smooth';
  root.querySelector('.live-map')?.scrollIntoView({ block: 'nearest', behavior });
}

function branchName({ history }: LiveMoment): string {
  const last = history.actions.at(-1);
  return last ? actionName(last.action) : 'no faults';
}
</script>

<svelte:window onhashchange={openLink} />

<LiveFigure
  {player}
  {question}
  {refusal}
  isReady={ready}
  linkHere={() => liveLink({ history: run.history, atTicks: frame.atTicks })}
  onstartover={() => startOver()}
  data-live="live"
  data-opens={LINKED_IDS.join(' ')}
  bind:root
>
  {#snippet head()}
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
  {/snippet}
  <IncidentLayout {run} {incident} {act} isHidden={closeup !== undefined}>
    {#if closeup}
      <div class="figure-stage">
        <Lazy
          load={loadZoom}
          props={{ player, start: closeup, isStill: player.isStill, onclose: zoomOut }}
        />
      </div>
    {:else}
      <div class="live-body">
        {#if !incident}
          <p class="live-total">
            <span>Total balance</span>
            <b>{total === undefined ? '–' : `$${total}`}</b>
            <span>after {counted(commits, 'commit')}</span>
          </p>
          <LiveActions state={database} {setup} act={actOnMap} />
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
              isStill={player.isStill}
              onzoom={(node) => zoomIn({ node })}
              onfollow={(transaction) => zoomIn({ transaction })}
            />
          {/key}
          <p class="live-hint">Select a server<span>, cut a cable</span> or drag a range.</p>
          {#if source.progress !== undefined}
            <p class="live-overlay ui-row ui-panel" role="status">
              Replaying <progress value={source.progress} aria-label="Replay"></progress>
            </p>
          {/if}
        </div>
        <p class="figure-caption" aria-live="polite"><Prose text={caption} /></p>
        <div class="live-chart">
          <LiveChart
            {samples}
            index={player.cursor}
            sampleTicks={setup.sampleTicks}
            actions={source.actions}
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
  {#snippet foot()}
    {#if source.branches.length > 0}
      <div class="branches" role="group" aria-label="Other branches">
        {#each source.branches as moment (moment)}
          <button class="branch" type="button" onclick={() => player.open({ setup, moment })}>
            Return to the branch with {branchName(moment)}
          </button>
        {/each}
      </div>
    {/if}
  {/snippet}
</LiveFigure>
