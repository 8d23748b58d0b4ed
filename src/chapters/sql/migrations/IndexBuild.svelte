<script lang="ts">
// Figure: an index is built in batches while the reader updates rows and cuts the power.

import { actInPlace } from '../../../kit/play/act-in-place.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import Backfill from './Backfill.svelte';
import { indexBuild, update } from './build.ts';
import { CREATE_INDEX } from './build-world.ts';

const STATES = [
  ['absent', 'not in the schema'],
  ['write-only', 'writers update it'],
  ['readable', 'queries use it'],
] as const;
</script>

<Figure
  scenario={indexBuild}
  question="Can a write corrupt a half-built index?"
  stageLabel="Build"
  stageHeight="26rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    {@const now = player.state}
    <Statement text={CREATE_INDEX} />
    <ol aria-label="State of the index">
      {#each STATES as [state, meaning] (state)}
        <li aria-current={state === now.state ? 'step' : undefined}><b>{state}</b>{meaning}</li>
      {/each}
    </ol>
    <Backfill {now} onupdate={(id) => actInPlace(player, update(id))} />
    <div class="actions">
      {#each player.buttons as { action, kind, unavailable } (action.do)}
        {@const resumes = action.do === 'step' && now.state === 'write-only' && !now.isRunning}
        <button
          class="action"
          type="button"
          data-kind={kind}
          disabled={unavailable !== undefined}
          title={unavailable}
          onclick={() => actInPlace(player, action)}
        >
          {resumes ? 'Resume building' : indexBuild.label(action)}
        </button>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
ol {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-1);
  margin: var(--space-3) 0 0;
  padding: 0;
  list-style: none;
}

li {
  display: grid;
  align-content: start;
  padding-block-start: var(--space-1);
  border-block-start: 4px solid var(--line);
  color: var(--ink-soft);
  font-size: var(--text-label);
}

li[aria-current] {
  border-color: var(--c-current);
  color: var(--ink);
}

li[aria-current] b {
  color: var(--accent);
}

.actions {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  margin-block-start: var(--space-3);
}
</style>
