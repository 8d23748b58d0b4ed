<script lang="ts" module>
import { isEmbedded, loadRun } from '../../kit/page/keep-run.svelte.ts';
import { storageLab } from '../../systems/store/lsm/scenario.ts';

const keepRun = await loadRun(storageLab);
</script>

<script lang="ts">
// The storage lab: one store, the reader's own keys, and a run that survives a reload.
import { onMount, setContext } from 'svelte';
import StoreMap from '../../systems/store/draw/map/StoreMap.svelte';
import { carriedWrite } from '../../kit/page/carried-write.ts';
import { showLoadFailure } from '../../kit/page/load-failure.ts';
import { Player } from '../../kit/play/player.svelte.ts';
import Figure from '../../kit/ui/Figure.svelte';
import LinkButton from '../../kit/ui/LinkButton.svelte';
import Controls from './Controls.svelte';

const player = new Player(storageLab);
onMount(() => keepRun(player));
setContext('lab-actions', () => player.run.history.actions); // for Card.svelte

let root: HTMLElement;
let key = $state('crab');
let value = $state('red');

onMount(() => {
  const own = player.run.history.actions.slice(storageLab.script.length);
  const lastPut = own.findLast((action) => action.do === 'put');
  ({ key, value } = carriedWrite(location.hash) ?? lastPut ?? { key, value });
});

// On a phone, reaching the controls can scroll the top of the drawing out of view. With a large
// font, the drawing is too tall to return in full, and the caption matters more.
$effect(() => {
  void player.run;
  if (!player.playing || isEmbedded() || root.querySelector('[data-code]')) return;
  root.querySelector('.figure-stage')?.scrollIntoView({ block: 'nearest' });
  root.querySelector('.figure-caption')?.scrollIntoView({ block: 'nearest' });
});

function saveFiles(): void {
  const { entries, cursor } = player;
  import('../../systems/store/lsm/zip.ts').then(
    (zip) => zip.saveStore(entries, cursor),
    showLoadFailure,
  );
}
</script>

<div class="storage-lab" bind:this={root}>
  <Figure
    {player}
    question="Where does a write go?"
    stageHeight="0"
    actions="none"
    storyPresses={Infinity}
  >
    {#snippet stage()}<StoreMap {player} bind:followed={key} />{/snippet}
    {#snippet controls()}<Controls {player} bind:key bind:value />{/snippet}
  </Figure>
</div>
<LinkButton class="ui-text" onclick={saveFiles}>Download the store’s files</LinkButton>

<style>
.storage-lab {
  margin-top: 0;
}

.storage-lab :global(.figure .figure-head) {
  flex-wrap: nowrap;
  gap: 0;
  align-items: center;
  padding-inline-end: var(--code-button, 0);
}

/* On a phone, the drawing also uses the page's margins. */
@media (width < 30rem) {
  :global(html:not([data-alone])) .storage-lab {
    margin-inline: calc(-1 * var(--sl-content-pad-x));
  }

  .storage-lab :global(.figure .figure-actions) {
    padding: 0 6px 3px;
  }
}

/* The drawing takes the height that the page's bars and the figure's other parts leave. */
.storage-lab :global(.figure .figure-stage) {
  --store-height: clamp(21rem, 100svh - 16rem, 36rem);
  padding: var(--space-2);
  scroll-margin-top: -1.5rem;
}

.storage-lab :global(.figure[data-code='beside'] .figure-stage) {
  --store-height: clamp(21rem, 100svh - 18rem, 36rem);
}

@container opening (width <= 58.1rem) {
  .storage-lab :global(.figure:not([data-code='beside']) .figure-stage) {
    --store-height: clamp(20rem, 100svh - 24rem, 30rem);
    --details-height: calc(100% + 17rem);
    padding: var(--space-1) 6px;
  }
}

@container opening (width > 58.1rem) {
  .storage-lab :global(.figure:not([data-code]) .figure-side > .figure-caption) {
    min-height: 10rem;
    padding-bottom: 0;
  }
}
</style>
