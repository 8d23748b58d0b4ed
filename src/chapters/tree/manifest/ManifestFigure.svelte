<script lang="ts" module>
// The manifest figure, which shows how manifest edits determine the files that make up the
// database.
import { prepare } from '../../../kit/play/history.ts';
import { manifest } from './scenario.ts';

await prepare(manifest);
</script>

<script lang="ts">
import { tablesText } from '../../../kit/events/store.ts';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import { durableCopies } from '../../../systems/store/durable-copies.ts';
import { tablesAfterRestart } from './forecast.ts';
import ManifestStage from './ManifestStage.svelte';
import { unsyncedOf } from './view.ts';

const player = new Player(manifest);
const copies = $derived(durableCopies(manifest, player.run.history, ({ machine }) => machine.disk));
const isRestarting = $derived(
  player.state.phase !== 'running' && player.entry?.event.type !== 'power.cut',
);
/** Either of these would change the table list if it survived. */
const decisive = $derived(
  unsyncedOf(player.state).find(({ part }) => /^(edit|superblock)/.test(part)),
);
</script>

<Figure {player} question="Which files make up the database?" storyPresses={3}>
  {#snippet stage()}
    <ManifestStage {player} />
    <p class="forecast">
      {#if !isRestarting}
        {decisive ? `Without ${decisive.name}, a restart` : 'A restart now'} would use
        <b>{tablesText(tablesAfterRestart(copies[player.cursor]))}</b>.
      {/if}
    </p>
  {/snippet}
</Figure>

<style>
.forecast {
  height: 1.4rem;
  padding-block-start: 0.5rem;
  font-size: clamp(var(--text-min), 2.6cqw, 1rem);
  line-height: 1;
  text-align: center;
  white-space: nowrap;
}
</style>
