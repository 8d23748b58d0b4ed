<script lang="ts" module>
// The home page's hero figure, in which the reader cuts the power to a store at any moment. It
// plays once automatically, unless the reader prefers reduced motion or followed a link to a
// specific moment.
import { prepare } from '../../../kit/play/history.ts';
import { type CrashAction, crashHero } from './scenario.ts';

await prepare(crashHero);
</script>

<script lang="ts">
import { onMount } from 'svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import { figureOfLink } from '../../../kit/play/link-figure.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import Customers from './Customers.svelte';
import Machine from './Machine.svelte';
import Power from './Power.svelte';

const AWHILE_MS = 1500;

const player: PlayerOf<typeof crashHero> = new Player(crashHero);

onMount(() => {
  const still = matchMedia('(prefers-reduced-motion: reduce)').matches;
  if (still || figureOfLink(location.hash) === crashHero.id) return undefined;
  const timer = setTimeout(() => isUntouched() && player.play(), AWHILE_MS);
  return () => clearTimeout(timer);
});

function isUntouched(): boolean {
  return player.cursor === player.posterCursor && player.branches.list.length === 1;
}

/** Returns a button's handler and, if its action is unavailable, the reason. */
function button(name: CrashAction['do']) {
  const found = player.buttons.find(({ action }) => action.do === name);
  return { unavailable: found?.unavailable, press: () => player.act({ do: name }) };
}
</script>

<Figure
  scenario={crashHero}
  {player}
  question="Pull the plug at any moment. What is lost?"
  stageLabel="Shop"
  stageHeight="22rem"
  actions="none"
>
  {#snippet stage({ state, entry })}
    <div class="scene">
      <Customers {state} event={entry?.event} order={button('order')} />
      <Machine {state} event={entry?.event} />
      <Power {state} cut={button('cut')} restart={button('restart')} />
    </div>
  {/snippet}
</Figure>

<style>
.scene {
  display: grid;
  grid-template-columns: minmax(13rem, 15rem) minmax(0, 1fr) 10.5rem;
}

@container figure (width < 52rem) {
  .scene {
    grid-template-columns: 1fr;
    gap: var(--space-4);
  }
}
</style>
