<script lang="ts">
// The rows that the query has returned so far.

import Table from '../../../../kit/draw/Table.svelte';
import { plural } from '../../../../kit/text/format.ts';
import type { QueryState } from '../../query/projection.ts';

let { now }: { now: QueryState } = $props();
</script>

<div class="result">
  <Table name="Result" note={plural(now.result.length, 'row')} part="result">
    <p class="columns ui-soft">
      {#each now.columns as column (column)}<span>{column}</span>{/each}
    </p>
    <ol>
      {#each now.result as row, position (position)}
        {const part = $derived(`result-${position}`)}
        <li class={{ moved: now.move?.part === part }} data-part={part}>
          {#each row as value, column (column)}<span>{value}</span>{/each}
        </li>
      {/each}
    </ol>
  </Table>
</div>

<style>
.result {
  --c-durable: var(--right);
  --pitch: 0.9375rem;
}

/* In a narrow figure, the title is to the left of two lines of rows. */
.result > :global(.table) {
  display: grid;
  grid-template-columns: 3.75rem minmax(0, 1fr);
}

.result :global(.table > p) {
  border-radius: var(--radius) 0 0 var(--radius);
  font-size: inherit;
}

.result :global(.table > p span) {
  white-space: nowrap;
}

.result :global(.table > .keys) {
  padding: 2px;
  border-block-start-width: var(--stroke);
}

.columns {
  display: none;
}

ol {
  display: grid;
  grid-template: repeat(2, var(--pitch)) / repeat(4, minmax(0, 1fr));
  gap: 1px 3px;
}

li {
  display: flex;
  align-items: center;
  gap: 0 0.5ch;
  justify-content: center;
  background: var(--band);
  font-family: var(--font-mono);
  line-height: 1;
}

/* Without the comma, two numbers would read as one. */
@container figure (width < 30rem) {
  li span:first-child::after {
    content: ',';
  }
}

.moved {
  background: var(--c-current-wash);
  box-shadow: inset 0 0 0 2px var(--c-current);
}

@container figure (width >= 30rem) {
  .result {
    --pitch: min(var(--line-height) - 1px, 1.125rem);
  }

  .result > :global(.table) {
    display: block;
  }

  .result :global(.table > p) {
    border-radius: var(--radius) var(--radius) 0 0;
  }

  .columns,
  li {
    display: grid;
    grid-template-columns: 1fr 1fr;
    justify-items: center;
  }

  .columns {
    font-size: var(--text-min);
  }

  ol {
    grid-template: repeat(8, var(--pitch)) / minmax(0, 1fr);
  }
}
</style>
