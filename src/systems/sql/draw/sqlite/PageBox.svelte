<script lang="ts">
// A page in memory or in a file, which has the title bar of a table in the storage lab.
import type { Snippet } from 'svelte';

interface Props {
  number: number | undefined;
  /** `journal` also stands for a write-ahead log. */
  place: 'cache' | 'journal' | 'database';
  /** Omitted for a clean page in memory. */
  concept?: 'durable' | 'volatile' | 'lost' | 'corrupt' | undefined;
  note?: string;
  part: string;
  children?: Snippet;
}
let { number, place, concept, note = '', part, children }: Props = $props();
</script>

<div class="page-box" data-concept={concept} data-part={part}>
  <p>
    <b>
      {#if number}<span
          class={{ long: number > 9, crowded: note.length > 5 && place === 'journal' }}
        >
          Page
        </span>
        {number}{/if}
    </b><span>{note}</span>
  </p>
  <div class={['body', { shape: concept === 'corrupt' }]} data-concept={concept}>
    {@render children?.()}
  </div>
</div>

<style>
.page-box {
  container-type: inline-size;
  position: relative;
  display: grid;
  grid-template: auto 1fr / minmax(0, 1fr);
  height: 100%;
  background: var(--surface);
  border: 1px solid var(--tone, var(--line-strong));
  border-radius: var(--radius);
  font-size: var(--text-min);
}

p {
  display: flex;
  flex-wrap: wrap; /* a note that does not fit is clipped as a whole */
  gap: 2px;
  justify-content: space-between;
  height: 0.95rem;
  padding-inline: 2px;
  overflow: clip;
  background: var(--wash, var(--band));
  line-height: 0.95rem;
}

@container (width < 5.5rem) {
  .crowded {
    display: none;
  }
}

@container (width < 4rem) {
  .long {
    display: none;
  }
}

[data-concept='durable'] > p {
  background: var(--tone);
  color: var(--on-solid);
}

.page-box[data-concept='volatile'] {
  border: 2px dashed var(--tone);
}

.page-box[data-concept='lost'] {
  border-style: dotted;
}

.body {
  position: relative;
  display: flex;
  gap: 2px;
  align-items: center;
  justify-content: center;
  padding-inline: 2px;
  border: 0;
  line-height: 1;
}
</style>
