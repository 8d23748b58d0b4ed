<script lang="ts">
// The heading of a memtable or table: its name, and the result of the current lookup there.
import type { Concept } from '../../../kit/play/caption.ts';
import { ANSWER_WORDS } from './caption.ts';
import type { Asked } from './projection.ts';

interface Props {
  name: string;
  note: string;
  concept: Concept;
  /** The one-based position of this memtable or table in the lookup's probe order. */
  turn: number;
  asked: Asked | undefined;
  isCurrent: boolean;
}
let { name, note, concept, turn, asked, isCurrent }: Props = $props();
</script>

<p class="shape" data-concept={concept} data-current={isCurrent ? '' : undefined}>
  <b>{name}</b>
  <span>{note}</span>
</p>
{#if asked}
  <p class="asked" data-ends={asked.ends ? '' : undefined}>
    <span class="turn"><span class="sr-only">check number </span>{turn}</span>
    {ANSWER_WORDS[asked.answer]}{asked.ends ? ': done' : ''}
  </p>
{/if}

<style>
p {
  margin: 0;
}

.shape {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-2);
  align-items: baseline;
  justify-content: space-between;
  padding: var(--space-1) var(--space-2);
  font-size: var(--text-label);
}

.shape span {
  font-family: var(--font-mono);
  font-size: var(--text-min);
}

.asked {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.asked[data-ends] {
  font-weight: 600;
  color: var(--c-current);
}

.turn {
  display: grid;
  place-items: center;
  width: 1.4rem;
  height: 1.4rem;
  border: 2px solid currentColor;
  border-radius: 50%;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  font-weight: 700;
}
</style>
