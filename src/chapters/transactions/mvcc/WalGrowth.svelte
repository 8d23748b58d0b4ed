<script lang="ts">
// Figure: the pages of SQLite's write-ahead log, and the position of an open reader.
import Figure from '../../../kit/ui/Figure.svelte';
import { PAGES_MAX, walGrowth } from './wal-scenario.ts';
</script>

<Figure
  scenario={walGrowth}
  question="Why does SQLite’s log keep growing?"
  storyPresses={6}
  stageHeight="10rem"
  hasCode={false}
>
  {#snippet stage({ state: { pages, used, copied, reader, commits } })}
    <div class="file ui-stack" style:--count={PAGES_MAX} data-part="log">
      <p class="ui-spread">
        <span><b>app.db-wal</b>: {pages} pages</span>
        <span class="concept" data-concept="durable">{used - copied} not yet copied</span>
      </p>
      <div class="pages" aria-hidden="true">
        {#each { length: pages }, page}
          <i class={{ 'is-pending': page >= copied && page < used }}></i>
        {/each}
      </div>
      <p
        class={['reader', { 'is-open': reader !== undefined }]}
        style:margin-inline-start="calc({reader ?? 0} * 100% / var(--count))"
      >
        reader
      </p>
      <p class="ui-note">↓ checkpoint</p>
      <p class="database"><b>app.db</b>: has {commits - (used - copied)} of {commits} commits</p>
    </div>
  {/snippet}
</Figure>

<style>
.file {
  --gap: var(--space-1);
  width: min(100%, 36rem);
  margin-inline: auto;
  padding: var(--space-1);
}

.pages {
  display: grid;
  grid-template-columns: repeat(var(--count), minmax(0, 1fr));
  height: 2.5rem;
  background: var(--band);
}

i {
  margin-inline: 1px;
  border: 1px solid var(--line-strong);
  background: var(--surface);
}

.is-pending {
  border-color: var(--c-durable);
  background: var(--c-durable);
}

.database {
  padding: var(--space-1) var(--space-2);
  border: var(--stroke) solid var(--line-strong);
}

.reader {
  padding-inline-start: var(--space-1);
  border-inline-start: 2px solid;
  color: var(--c-current);
}

.reader:not(.is-open) {
  visibility: hidden;
}
</style>
