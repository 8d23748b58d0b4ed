<script lang="ts" module>
// Figure: an index is built in batches while the reader updates rows and cuts the power.
import { prepare } from '../../../kit/play/history.ts';
import { indexBuild } from './build-scenario.ts';

await prepare(indexBuild);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import Backfill from './Backfill.svelte';
import { CREATE_INDEX } from './build-world.ts';

const STATES = [
  ['absent', 'not in the schema'],
  ['write-only', 'writers update it'],
  ['readable', 'queries use it'],
] as const;

const player = new Player(indexBuild);
const now = $derived(player.state);
/** The first update of an order in the open batch leads. After it, the build does. */
const suggested = $derived(
  now.batchIs === 'open' && now.updated === undefined ? (now.batch[1] ?? now.batch[0]) : undefined,
);
</script>

<Figure {player} question="Can a write corrupt a new index?" actions="none">
  {#snippet stage()}
    <div class="stage ui-stack ui-narrow">
      <Statement text={CREATE_INDEX} />
      <ol aria-label="State of the index">
        {#each STATES as [state, meaning] (state)}
          {@const isCurrent = state === now.state}
          <li
            class="ui-note"
            aria-current={isCurrent ? 'step' : undefined}
            data-part={isCurrent ? 'state' : undefined}
          >
            <b>{state}</b> <span>{meaning}</span>
          </li>
        {/each}
      </ol>
      <Backfill {now} {suggested} onact={(action) => player.act(action)} />
    </div>
  {/snippet}
  {#snippet controls()}
    {#each player.buttons as { action, label, kind, unavailable }, place (place)}
      <button
        class="action"
        type="button"
        data-kind={kind}
        data-primary={place === 0 && suggested === undefined ? '' : undefined}
        disabled={unavailable !== undefined}
        title={unavailable}
        onclick={() => player.act(action)}
      >
        {label ?? indexBuild.label(action)}
      </button>
    {/each}
  {/snippet}
</Figure>

<style>
.stage {
  max-width: 38rem;
}

ol {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-1);
}

li {
  display: grid;
  border-block-start: 4px solid var(--line);
  line-height: 1.25;
}

li[aria-current] {
  border-color: var(--ink);
  color: var(--ink);
}

@container figure (width < 40rem) {
  span {
    display: none;
  }
}
</style>
