<script lang="ts">
// Exercise: name the links that an insert changes. The answer is compared with a real insert.
import { sort } from 'd3';
import type { Snippet } from 'svelte';
import Exercise from '../../../kit/exercise/Exercise.svelte';
import { checkInsert, NEW_NODE, NO_ANSWERS, NOTHING, solutionLines, TOWERS } from './insert.ts';
import Lists from './Lists.svelte';
import { linksOf } from './projection.ts';
import { END, HEAD, LEVELS } from './world.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

let answers = $state.raw(NO_ANSWERS);
/** Set from a correct answer until the reader changes it. */
let isInserted = $state(false);

const set = (level: number, change: { from?: string; to?: string }) => {
  answers = answers.map((answer, i) => (i === level ? { ...answer, ...change } : answer));
  isInserted = false;
};
const levelsDown = Array.from({ length: LEVELS }, (_, i) => LEVELS - 1 - i);
const onLevel = (level: number) =>
  TOWERS.filter(({ height }) => height > level).map(({ name }) => name);

const columns = $derived(
  isInserted
    ? sort([...TOWERS, { ...NEW_NODE, status: 'fresh' as const }], ({ name }) => name)
    : TOWERS,
);
/** The list's links, with the reader's choices and the new node's links highlighted. */
const links = $derived(
  linksOf(columns, LEVELS).map((link) => {
    const isLit = link.from === answers[link.level]?.from || link.from === NEW_NODE.name;
    return { ...link, status: isLit ? ('lit' as const) : undefined };
  }),
);
</script>

{#snippet solution()}
  {#each solutionLines() as line (line)}<p>{line}</p>{/each}
{/snippet}

<Exercise
  id="skip-list/insert-by-hand"
  {label}
  title="Insert by hand"
  check={checkInsert}
  hints={[
    `Start by searching for ${NEW_NODE.name} from the top level: move right while the next key is smaller, and otherwise drop down.`,
    'On each level, the new node goes after the node where the search stopped, which is the last one with a smaller key.',
    `The new node has height ${NEW_NODE.height}, and levels are numbered from 0.`,
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <div class="ui-stack not-content" style:--level-height="2.4rem">
      <Lists
        {columns}
        {links}
        levels={LEVELS}
        label="Skip list: {columns
          .map(({ name, height }) => `${name} has height ${height}`)
          .join(', ')}"
      />
      <form
        class="ui-stack"
        onchange={changed}
        onsubmit={(event) => {
          event.preventDefault();
          judge(answers);
          isInserted = checkInsert(answers).verdict === 'right';
        }}
      >
        {#each levelsDown as level (level)}
          {const from = $derived(answers[level]?.from)}
          <div class="level" role="group" aria-label="Level {level}">
            <b>Level {level}</b>
            <select
              class="control control-mono"
              aria-label="Level {level}: predecessor"
              value={from ?? ''}
              onchange={({ currentTarget }) => set(level, { from: currentTarget.value })}
            >
              <option value="" disabled>from</option>
              <option value={NOTHING}>no link</option>
              <option value={HEAD}>{HEAD}</option>
              {#each onLevel(level) as name (name)}<option value={name}>{name}</option>{/each}
            </select>
            {#if from !== NOTHING}
              <span class="ui-mono">→ {NEW_NODE.name} →</span>
              <select
                class="control control-mono"
                aria-label="Level {level}: successor"
                value={answers[level]?.to ?? ''}
                onchange={({ currentTarget }) => set(level, { to: currentTarget.value })}
              >
                <option value="" disabled>to</option>
                {#each onLevel(level) as name (name)}<option value={name}>{name}</option>{/each}
                <option value={END}>{END}</option>
              </select>
            {/if}
          </div>
        {/each}
        <p><button class="action" type="submit">Insert {NEW_NODE.name}</button></p>
      </form>
    </div>
  {/snippet}
</Exercise>

<style>
.level {
  display: grid;
  grid-template-columns: auto minmax(0, 7rem) auto minmax(0, 5.5rem);
  gap: var(--space-2);
  justify-content: start;
  align-items: center;
  white-space: nowrap;
}

select.control {
  min-width: 0;
  padding-inline: var(--space-1);
}
</style>
