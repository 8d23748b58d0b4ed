<script lang="ts">
// The stage of the bloat figure: a bar chart for each store, with its table size after each round.
import { grouped } from '../../../kit/ui/format.ts';
import { type BloatState, ROUNDS_MAX, RULES, type Rule } from './bloat-scenario.ts';

let { state }: { state: BloatState } = $props();

const TITLES: Record<Rule, readonly [title: string, keeps: string]> = {
  none: ['No reader', 'keeps the newest version of each key'],
  exact: ['One forgotten reader', 'also keeps the versions that it sees'],
  oldest: ['The same, with PostgreSQL’s rule', 'also keeps every version newer than the reader'],
};

const last = $derived(state.rounds.at(-1));
const highest = $derived(
  Math.max(1, ...state.rounds.flatMap(({ bytes }) => RULES.map((rule) => bytes[rule]))),
);
</script>

<div class="ui-stack" style:--gap="var(--space-3)" style:--rounds={ROUNDS_MAX}>
  {#each RULES as rule (rule)}
    {@const [title, keeps] = TITLES[rule]}
    <div data-part={rule}>
      <p class="ui-spread">
        <b>{title}</b> <span class="ui-mono bytes">{grouped(last?.bytes[rule] ?? 0)} B</span>
      </p>
      <p class="ui-note">{keeps}</p>
      <div class="rounds" aria-hidden="true">
        {#each state.rounds as { bytes, isHeld }, round (round)}
          <span
            class="shape"
            data-concept={isHeld && rule !== 'none' ? 'intent' : 'version'}
            style:height="{(bytes[rule] / highest) * 100}%"
          ></span>
        {/each}
      </div>
    </div>
  {/each}
  <p class="ui-note">One column per round of writes, hatched while the reader is open.</p>
</div>

<style>
.rounds {
  display: grid;
  grid-template-columns: repeat(var(--rounds), minmax(0, 1fr));
  gap: 3px;
  align-items: end;
  height: 4rem;
  border-block-end: 1px solid var(--line-strong);
}

.rounds span {
  --tone: var(--x-committed);
}
</style>
