<svelte:options css="injected" />

<script lang="ts">
// The panel that a figure's Code button opens. It loads the instrumented engine, and rearranges the
// figure around itself (panel.css). The styles in this directory are part of the scripts, because
// the build would otherwise link them from every page that has a figure.
import { onMount, untrack } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import type { AnyPlayer } from '../../../kit/play/player.svelte.ts';
import { coverPage } from '../../../kit/ui/cover-page.ts';
import { openEngine } from '../open-engine.ts';
import type { CodeEngine } from '../protocol.ts';
import layout from './panel.css?inline';
import Workbench from './Workbench.svelte';

interface Props {
  player: AnyPlayer;
  figure: HTMLElement;
  /** The editor opens whenever this number increases. */
  editRequests: number;
  onclose: () => void;
}
const props: Props = $props();
const { player, figure, onclose } = untrack(() => props);

const hasRoomBeside = new MediaQuery('(width >= 64rem) and (height >= 32rem)');
const editRequests = $derived(props.editRequests);

let engine: CodeEngine | undefined = $state.raw();
let problem: string | undefined = $state();
let isClosed = false;

$effect(() => {
  const { scrollY } = window;
  const opener = document.activeElement as HTMLElement | null;
  figure.dataset['code'] = hasRoomBeside.current ? 'beside' : 'below';
  const uncover = hasRoomBeside.current ? coverPage(figure) : undefined;
  if (uncover && !figure.contains(opener)) figure.focus();
  return () => {
    delete figure.dataset['code'];
    if (!uncover) return;
    uncover();
    opener?.focus({ preventScroll: true });
    scrollTo({ top: scrollY });
  };
});

// The caption, the actions, the transport and the code share one screen.
$effect(() => {
  void [editRequests, engine];
  if (hasRoomBeside.current) return;
  const boxOf = (selector: string) => figure.querySelector(selector)!.getBoundingClientRect();
  const abovePx = boxOf('.code-view').top - boxOf('.figure-caption').top;
  figure.style.setProperty('--above-code', `${abovePx}px`);
  if (engine?.editable) reveal('.figure-caption', 'start');
  else reveal('.code-view', 'end');
});

onMount(() => {
  void load();
  return () => {
    isClosed = true;
    engine?.close();
  };
});

async function load(): Promise<void> {
  problem = undefined;
  try {
    const opened = await openEngine(player.scenario.id);
    if (isClosed) opened.close();
    else engine = opened;
  } catch (error) {
    problem = (error as Error).message;
  }
}

function reveal(selector: string, block: ScrollLogicalPosition): void {
  const behavior = player.isStill ? 'instant' : 'smooth';
  figure.querySelector(selector)?.scrollIntoView({ block, behavior });
}

function showFailure(): void {
  if (!hasRoomBeside.current) reveal('.figure-controls', 'end');
}

function onkeydown({ key, defaultPrevented }: KeyboardEvent): void {
  if (key === 'Escape' && !defaultPrevented && hasRoomBeside.current) onclose();
}
</script>

<svelte:window {onkeydown} />
<svelte:element this={'style'}>{layout}</svelte:element>

<section class="code-panel" aria-label="Code">
  {#if engine}
    <Workbench {player} {engine} {editRequests} onfailure={showFailure} />
  {:else if problem}
    <div class="code-view message ui-stack" role="alert">
      {problem}
      <button class="action" type="button" onclick={load}>Try again</button>
    </div>
  {:else}
    <p class="code-view message" role="status">Loading the engine’s source…</p>
  {/if}
</section>

<style>
.code-panel {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.message {
  display: grid;
  flex: 1;
  place-content: center;
  justify-items: center;
  padding: var(--figure-pad);
}
</style>
