<script lang="ts">
// The stage of the isolation figures: the isolation level, the invariant and the programs' steps.
// The gallery adds a story selector and the checker's proof. Any change replaces the run, so the
// scrubber always spans one run from its first step to its verdict.
import type { Isolation } from '../../../kit/engine.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Lanes from './Lanes.svelte';
import Proof from './Proof.svelte';
import Rule from './Rule.svelte';
import { type IsolationScenario, LEVELS } from './scenario.ts';
import { serialOrder } from './schedule.ts';
import { STORIES, STORY_NAMES, type StoryName, storyOf } from './stories.ts';
import Ward from './Ward.svelte';
import type { IsolationAction } from './world.ts';

interface Props {
  player: PlayerOf<IsolationScenario>;
  /** Offers all stories, and shows the cycle that the checker found. */
  isGallery?: boolean;
}
let { player, isGallery = false }: Props = $props();

const now = $derived(player.state);
const plan = $derived(now.plan);
const story = $derived(storyOf(plan.story));
const isSerial = $derived(plan.order === serialOrder(story));
const hasWard = $derived(!isGallery && plan.story === 'Write skew');

function change(changed: Partial<IsolationAction>): void {
  const action = { ...plan, ...changed };
  const history = { ...scriptOf(player.scenario), actions: [action] };
  player.replace(history, player.scenario.label(action), Number.POSITIVE_INFINITY);
}

const pick = (story: StoryName) => change({ story, order: STORIES[story].order });
</script>

{#snippet ward()}<Ward state={now} />{/snippet}

<div class="choices" class:isGallery>
  {#if isGallery}
    <label>
      Anomaly
      <select
        class="control"
        value={plan.story}
        onchange={({ currentTarget }) => pick(currentTarget.value as StoryName)}
      >
        {#each STORY_NAMES as name (name)}<option>{name}</option>{/each}
      </select>
    </label>
  {/if}
  <label>
    Isolation
    <select
      class="control"
      value={plan.isolation}
      onchange={({ currentTarget }) => change({ isolation: currentTarget.value as Isolation })}
    >
      {#each LEVELS as level (level)}<option>{level}</option>{/each}
    </select>
  </label>
  {#if !isGallery}
    <button
      class="action"
      type="button"
      onclick={() => change({ order: isSerial ? story.order : serialOrder(story) })}
    >
      {isSerial ? 'Overlap' : 'Separate'}
    </button>
  {/if}
</div>
<div class="stage" class:hasWard>
  <div class="result">
    <Rule rule={story.rule} finding={now.finding} drawing={hasWard ? ward : undefined} />
    {#if isGallery}<div class="proof"><Proof verdict={now.verdict} /></div>{/if}
  </div>
  <Lanes {player} hasHint={hasWard && isSerial} onorder={(order) => change({ order })} />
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
    margin-bottom: var(--space-2);
  }

  label {
    flex: 1;
    min-width: 0;
  }

  .action {
    padding-inline: var(--space-3);
  }

  .isGallery label {
    flex-direction: column;
    gap: 0;
    align-items: stretch;
  }

  select {
    width: 100%;
    min-width: 0;
  }
}

@container figure (width >= 40rem) {
  .stage {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 17rem;
    gap: var(--space-6);
  }

  .stage.hasWard {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }

  .result {
    display: block;
    order: 1;
    padding-top: 1.4em;
  }

  .hasWard .result {
    align-self: center;
  }
}
</style>
