<script lang="ts">
// The stage of the isolation figures: the isolation level, the invariant and the programs' steps.
// The gallery adds a story selector and the checker's proof. Any change replaces the run, so the
// scrubber always spans one run from its first step to its verdict.
import type { Isolation } from '../../../../engine/index.ts';
import { scriptOf } from '../../../player/history.ts';
import type { PlayerOf } from '../../../player/player.svelte.ts';
import Lanes from './Lanes.svelte';
import Proof from './Proof.svelte';
import Rule from './Rule.svelte';
import { type IsolationScenario, LEVELS } from './scenario.ts';
import { STORIES, STORY_NAMES, type StoryName, storyOf } from './stories.ts';
import type { IsolationAction } from './world.ts';

interface Props {
  player: PlayerOf<IsolationScenario>;
  /** Offers all stories, and shows the cycle that the checker found. */
  isGallery?: boolean;
}
let { player, isGallery = false }: Props = $props();

const now = $derived(player.state);
const plan = $derived(now.plan);

function change(changed: Partial<IsolationAction>): void {
  const action = { ...plan, ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}

const pick = (story: StoryName) => change({ story, order: STORIES[story].order });
</script>

<div class="choices">
  {#if isGallery}
    <label>
      Anomaly
      <select class="control control-mono" value={plan.story} onchange={({ currentTarget }) => pick(currentTarget.value as StoryName)}>
        {#each STORY_NAMES as name (name)}<option>{name}</option>{/each}
      </select>
    </label>
  {/if}
  <label>
    Isolation
    <select
      class="control control-mono"
      value={plan.isolation}
      onchange={({ currentTarget }) => change({ isolation: currentTarget.value as Isolation })}
    >
      {#each LEVELS as level (level)}<option>{level}</option>{/each}
    </select>
  </label>
</div>
<div class="stage">
  <div class="result">
    <Rule rule={storyOf(plan.story).rule} finding={now.finding} />
    {#if isGallery}<div class="proof"><Proof verdict={now.verdict} /></div>{/if}
  </div>
  <Lanes {player} onorder={(order) => change({ order })} />
</div>

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-6);
    margin-bottom: var(--space-3);
  }

  label {
    display: flex;
    gap: var(--space-2);
    align-items: center;
  }

  .stage {
    display: flex;
    flex-direction: column;
  }

  .result {
    display: contents;
  }

  .proof {
    order: 1;
    margin-top: var(--space-3);
  }

  @container figure (width < 40rem) {
    .choices {
      flex-wrap: nowrap;
      gap: var(--space-2);
    }

    .choices label {
      flex: 1;
      flex-direction: column;
      gap: 0;
      align-items: stretch;
    }

    select {
      width: 100%;
    }
  }

  @container figure (width >= 40rem) {
    .stage {
      display: grid;
      grid-template-columns: minmax(0, 1fr) 17rem;
      gap: var(--space-6);
    }

    .result {
      display: block;
      order: 1;
      padding-top: 1.4em;
    }
  }
</style>
