<script lang="ts">
// The stage of the bloat figure: a bar chart for each store, with its table size after each round.
import { type BloatState, ROUNDS_MAX, RULES, type Rule } from './bloat.ts';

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
const written = (bytes = 0) => `${bytes.toLocaleString('en')} B`;
</script>

<div class="stores" style:--rounds={ROUNDS_MAX}>
  {#each RULES as rule (rule)}
    {@const [title, keeps] = TITLES[rule]}
    <div class="store" data-rule={rule}>
      <p><b>{title}</b> <span>{keeps}</span></p>
      <p class="bytes">{written(last?.bytes[rule])}</p>
      <div class="rounds" aria-hidden="true">
        {#each state.rounds as { bytes, isHeld }, round (round)}
          <span
            data-held={isHeld && rule !== 'none' ? '' : undefined}
            style:height="{(bytes[rule] / highest) * 100}%"
          ></span>
        {/each}
      </div>
    </div>
  {/each}
</div>
<p class="note">One column per round of writes, hatched while the reader is open.</p>

<style>
.stores {
  display: grid;
  gap: var(--space-3);
}

.store {
  display: grid;
  grid-template-columns: 17rem 5.5rem minmax(0, 1fr);
  gap: 0 var(--space-4);
  align-items: end;
}

p {
  margin: 0;
  line-height: 1.35;
}

p span {
  display: block;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.bytes {
  font-family: var(--font-mono);
  text-align: end;
}

.rounds {
  display: grid;
  grid-template-columns: repeat(var(--rounds), minmax(0, 1fr));
  gap: 3px;
  align-items: end;
  height: 4.6rem;
  border-block-end: 1px solid var(--line-strong);
}

.rounds span {
  --tone: var(--x-committed);
  min-height: 2px;
  background: var(--tone);
  border: 1.5px solid var(--tone);
}

.rounds span[data-held] {
  background: repeating-linear-gradient(-45deg, var(--tone) 0 2px, transparent 2px 6px)
    var(--surface);
}

.note {
  margin-top: var(--space-2);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

@container figure (width < 40rem) {
  .store {
    grid-template-columns: minmax(0, 1fr) auto;
  }

  .rounds {
    grid-column: 1 / -1;
    height: 3.4rem;
    margin-block-start: var(--space-1);
  }
}
</style>
