<script lang="ts">
// The tour: one stop at a time, selected by the URL's fragment. A stop has one button, which makes
// each of its presses and then leads to the next stop.
import { onMount, tick, untrack } from 'svelte';
import { fragmentOf, TEXT_LENGTH_MAX } from '../../kit/page/carried-write.ts';
import { showLoadFailure } from '../../kit/page/load-failure.ts';
import { scriptOf } from '../../kit/play/history.ts';
import { whenIdle } from '../../kit/play/idle.ts';
import Figure from '../../kit/ui/Figure.svelte';
import Icon from '../../kit/ui/Icon.svelte';
import Prose from '../../kit/ui/Prose.svelte';
import { LessonButton } from '../../kit/ui/steady.svelte.ts';
import TextField from '../../kit/ui/TextField.svelte';
import Card from '../../systems/store/draw/map/Card.svelte';
import { DEFAULT_WRITE, pressStarts } from './scene.ts';
import { preload, SCENES } from './scenes.ts';
import { anchorOf, stopOf, stops } from './stops.ts';
import { loseWrite } from './store-scenes.ts';

const STORAGE_KEY = 'ferrisdb:tour';

let root: HTMLElement;
let key = $state(DEFAULT_WRITE.key);
let value = $state(DEFAULT_WRITE.value);
let index = $state(0);
let scene = $state.raw(loseWrite());
/** The stop that the URL names, which may still be loading. */
let wanted = 0;

const write = $derived({
  key: key.trim() || DEFAULT_WRITE.key,
  value: value.trim() || DEFAULT_WRITE.value,
});
const { player, presses, Drawing, props: drawingProps } = $derived(scene);
const title = $derived(stops[index]?.title ?? '');
/** In full screen, the figure's own title replaces the stop's. */
const question = $derived(`Stop ${index + 1} of ${stops.length}: ${title}`);
const starts = $derived(pressStarts(scene, write));
/** The button follows the cursor. During playback, the next event counts as shown. */
const reached = $derived(Math.min(player.cursor + Number(player.playing), player.length));
const pressCount = $derived(starts.filter((start) => start < reached).length);
const press = $derived(presses[pressCount]);
const nextLabel = $derived(press?.label ?? `Next: ${stops[index + 1]?.title ?? 'Recap'}`);
const lesson = $derived(new LessonButton(player, () => nextLabel));
const label = $derived(lesson.value);

// A linked stop downloads while the first one hydrates.
if (!import.meta.env.SSR) preload(stopOf(location.hash));

onMount(() => {
  if (key === DEFAULT_WRITE.key && value === DEFAULT_WRITE.value) restoreWrite();
  void followAddress();
});

$effect(() => {
  const text = JSON.stringify([write.key, write.value]);
  try {
    sessionStorage.setItem(STORAGE_KEY, text);
  } catch {
    // Storage is blocked or full, so the write lasts until a reload.
  }
});

// The recap is the page's own text, so its links to the labs are outside this component.
$effect(() => {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a.tour-end'))
    link.hash = fragmentOf(write);
});

// The first press is computed while the reader reads.
$effect(() => {
  const history = scriptOf(player.scenario);
  const added = presses[0]?.actionsOf(untrack(() => write)) ?? [];
  for (const at of added.keys())
    void player.prepare({ ...history, actions: [...history.actions, ...added.slice(0, at + 1)] });
});

function restoreWrite(): void {
  try {
    const saved: string[] = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '');
    [key = key, value = value] = saved.map((text) => String(text).slice(0, TEXT_LENGTH_MAX));
  } catch {
    // No write has been saved.
  }
}

async function followAddress(): Promise<void> {
  const isRecap = location.hash === `#${anchorOf(stops.length)}`;
  const next = isRecap ? stops.length - 1 : stopOf(location.hash);
  wanted = next;
  if (next < 0 || next === index) return;
  const sceneOf = await Promise.resolve(SCENES[next]?.()).catch(showLoadFailure);
  if (!sceneOf || wanted !== next) return;
  [index, scene] = [next, sceneOf(write)];
  await tick();
  if (!isRecap) root.querySelector('h2')?.focus({ preventScroll: true });
}

function advance(): void {
  if (!press) {
    // The recap is outside the figure.
    if (index === stops.length - 1) root.querySelector<HTMLElement>('.figure-exit')?.click();
    // Setting `location.hash` would not scroll if the URL already names the recap.
    location.assign(`#${anchorOf(index + 1)}`);
    return;
  }
  if (!document.activeElement?.closest('.transport'))
    root.querySelector<HTMLElement>('form .action')?.focus({ preventScroll: true });
  const actions = press.actionsOf(write);
  player.seek(starts[pressCount]!);
  for (const action of actions) player.act(action);
  if (actions.length === 0) player.play();
  void whenIdle().then(() => preload(index + 1));
}
</script>

<svelte:window onhashchange={followAddress} />

<div class="tour not-content ui-text" data-stop={index + 1} bind:this={root}>
  <!-- The target of the URL covers the previous stop until its own has loaded, even before hydration. -->
  {#each stops as stop, at (at)}
    <p id={anchorOf(at)} class={['target', { absent: at !== index }]} data-pagefind-ignore>
      <span>Loading stop {at + 1}: {stop.title}…</span>
    </p>
  {/each}
  <div class="stop wide-map">
    <nav aria-label="Tour stops">
      <a href="#{anchorOf(Math.max(index - 1, 0))}" aria-label="Previous stop" inert={index === 0}>
        <Icon name="previous" size={20} />
      </a>
      <h2 tabindex="-1"><span>{index + 1} of {stops.length}</span> <Prose text={title} /></h2>
      <span class="own ui-note">Your write</span>
      <Card entry={{ ...write, sequence: 0 }} />
      <a href="#{anchorOf(index + 1)}" aria-label="Next stop"><Icon name="next" size={20} /></a>
    </nav>
    {#key scene}
      <Figure {player} {question} actions="none" isRecording storyPresses={Infinity}>
        {#snippet stage()}<Drawing {player} {...drawingProps} />{/snippet}
        {#snippet controls()}
          <form class="ui-row" onsubmit={(event) => event.preventDefault()}>
            {#if index === 0}
              <fieldset class="ui-equal" disabled={pressCount > 0}>
                <TextField label="Key" maxlength={TEXT_LENGTH_MAX} bind:value={key} />
                <TextField label="Value" maxlength={TEXT_LENGTH_MAX} bind:value />
              </fieldset>
            {/if}
            <button
              class="action"
              data-label={label}
              onclick={(event) => lesson.press(event, advance)}
              data-kind={presses.find((one) => one.label === label)?.kind}
              data-manual={press ? undefined : ''}
              data-primary
            >
              <Prose text={label} />
            </button>
          </form>
        {/snippet}
      </Figure>
    {/key}
  </div>
</div>

<style>
/* The stop's title takes the place of the page's, and the recap starts below the window. */
:global(main:has(> * > * > * > astro-island > .tour) > .content-panel:first-child) {
  position: absolute;
  clip-path: inset(50%);
}

/* Every stop's drawing has the same room, so the button stays in one place. */
.tour {
  --lines: 2;
  --map-height: clamp(20rem, 100svh - 15.75rem - var(--lines) * 1.2rem, 29rem);
  --store-height: var(--map-height);
  --card-lines-max: 8; /* a caption mentions all of a client's operations */
  position: relative;
  max-width: 52rem;
  min-height: calc(100svh - var(--sl-nav-height));
  margin-top: 0;
}

.target {
  position: absolute;
  inset: 0 0 auto;
  padding-top: var(--space-16);
  text-align: center;
  visibility: hidden;
}

.absent:target {
  visibility: visible;
}

.absent:target ~ .stop {
  visibility: hidden;
}

nav {
  --card-height: 2.125rem;
  --card-width: 3.5rem;
  --card-text: var(--text-label);
  display: flex;
  align-items: center;
  min-height: 3rem;
}

nav a {
  display: grid;
  flex: none;
  place-content: center;
  width: var(--target);
  height: var(--target);
  color: var(--ink);
}

nav [inert] {
  color: var(--line);
}

h2 {
  flex: 1 0 auto;
  margin: 0 var(--space-2) 0 0;
  outline: 0;
  font: 600 var(--text-question) / var(--leading-tight) var(--font-prose);
  color: var(--ink);
}

h2 > span:first-child {
  margin-inline-end: 0.2em;
  font-weight: 400;
  color: var(--accent);
}

.own {
  margin-inline-end: var(--space-2);
}

.stop :global {
  .figure {
    margin: 0;
  }

  /* The tour does not explain the manifest. */
  .manifest,
  .figure:not([data-full-screen]) .figure-head {
    display: none;
  }

  .figure .figure-stage {
    min-height: calc(var(--map-height) + 2 * var(--space-2) - var(--fields-height, 0rem));
    padding-block: var(--space-2);
  }

  .figure .figure-caption {
    min-height: calc(var(--lines) * 1lh + 2 * var(--space-2) + 1px);
    padding-block: var(--space-2);
  }

  input.control {
    flex: 1;
    font-family: var(--font-ui);
  }
}

form {
  flex: 1;
  justify-content: end;
}

fieldset {
  flex: 1;
  gap: var(--space-2);
}

fieldset:disabled :global(input) {
  border-color: var(--line);
}

form button.action {
  flex: 0 1 18rem;
  justify-content: center;
}

/* The recap's links to the labs and to the book. */
:global(a.action:is(.tour-end, .tour-next)) {
  background: var(--accent);
  border-color: var(--accent);
  color: var(--on-solid);
  text-decoration: none;
}

/* In a large window, the page is magnified. WebKit's `zoom` would not scale lengths in rem. */
@media (width >= 100rem) and (height >= 58rem) {
  :global(html:has(.tour)) {
    font-size: 125%;

    @media (width >= 140rem) and (height >= 80rem) {
      font-size: 175%;
    }
  }
}

/* The fields have their own row, whose height comes from the drawing's room. */
@container figure (width < 40rem) {
  [data-stop='1'] :global(.figure-stage) {
    --fields-height: calc(var(--target) + var(--space-2));
  }

  fieldset,
  form button.action {
    flex-basis: 100%;
  }
}

@media (width < 72rem) {
  .tour {
    --lines: 3;
  }
}

/* On a phone, the drawing also uses the page's margins. */
@media (width < 30rem) {
  .tour {
    --lines: 4;
    --text-question: 1.0625rem;
    margin-inline: calc(-1 * var(--sl-content-pad-x));
  }

  .own {
    display: none;
  }

  h2 {
    flex: 1 1 auto;
  }

  .stop :global(.figure .figure-stage) {
    padding-inline: 6px;
  }
}
</style>
