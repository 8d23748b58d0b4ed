<script lang="ts">
// Figure: lookups and inserts in a SQLite table, with the reader's own keys.

import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import { cssPercent, grouped, plural, sizeText } from '../../../kit/text/format.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { TypedValue } from '../../../kit/ui/typed-value.svelte.ts';
import PageBox from '../../../systems/sql/draw/sqlite/PageBox.svelte';
import PageMap from '../../../systems/sql/draw/sqlite/PageMap.svelte';
import { actingInOrder } from '../../../systems/sql/sqlite/in-order.ts';
import { suggestionAfter } from './histories.ts';
import { KEY_MAX, largeTree, pageTree } from './scenario.ts';
import {
  CACHE_PAGES,
  CACHED_SHOWN,
  LARGE_ROWS,
  readCountOf,
  SAMPLE_LOOKUPS,
  tripsBetween,
} from './state.ts';
import TreeView from './TreeView.svelte';

interface Props {
  question: string;
  isLarge?: boolean;
  player?: PlayerOf<typeof pageTree>;
}
let {
  question,
  isLarge = false,
  player = new Player(isLarge ? largeTree : pageTree),
}: Props = $props();

// svelte-ignore state_referenced_locally (a figure keeps its player)
const act = actingInOrder(player);
const now = $derived(player.state);
const done = $derived(player.begun.length);
const suggestion = $derived(
  suggestionAfter(player.stateAt(player.length).table, player.run.history.actions.slice(0, done)),
);
// svelte-ignore state_referenced_locally (as above)
const key = new TypedValue(player, () => suggestion.key);
const suggestedVerb = $derived((key.isEdited && suggestion.typedDo) || suggestion.do);
const keyMax = $derived(isLarge ? LARGE_ROWS : KEY_MAX);
let field: HTMLInputElement;

function request(verb: 'find' | 'insert'): void {
  // A number field drops letters, so the browser's own message would only call it empty.
  field.setCustomValidity('');
  if (!field.validity.valid)
    field.setCustomValidity(`The keys of this table are integers from 1 to ${grouped(keyMax)}.`);
  if (!field.reportValidity()) return;
  void act({ do: verb, key: field.valueAsNumber });
}

function kindOf(page: number): string {
  if (page === now.levels[0]?.pages[0]?.number) return 'root';
  return now.branches.includes(page) ? 'branch' : 'leaf';
}

const buttons = $derived([
  { label: 'Look up', action: () => request('find') },
  {
    ...(isLarge
      ? { action: { do: 'sample' } as const }
      : { label: 'Insert', action: () => request('insert') }),
    isSuggested: suggestedVerb !== 'find',
  },
]);
const pageCount = $derived(now.levels.reduce((sum, level) => sum + level.pageCount, 0));
const memoryNote = $derived.by(() => {
  if (now.readsByLevel) return `hits in a cache of ${CACHE_PAGES} pages`;
  return now.cached.length < CACHED_SHOWN ? 'cached pages' : 'the most recently used pages';
});
</script>

{#snippet client()}
  {#if now.request}
    <span>{now.request.do === 'find' ? 'look up' : 'insert'} {grouped(now.request.key)}</span>
    <b class="cost">
      {#if now.insertion}{plural(readCountOf(now), 'page')} read{:else}{plural(
          now.visits.length,
          'page',
        )} visited, {readCountOf(now)} from disk{/if}{#if now.insertion}, {now.insertion.written
          .length} written{/if}
    </b>
  {:else if now.readsByLevel}
    <span>{grouped(SAMPLE_LOOKUPS)} random lookups</span>
    <b class="cost">{grouped(now.readsByLevel.reduce((sum, count) => sum + count))} pages read</b>
  {:else}is idle{/if}
{/snippet}

{#snippet memory()}
  <div class="cache" style:--columns={now.readsByLevel?.length ?? CACHED_SHOWN}>
    {#each now.readsByLevel ?? [] as reads, depth (depth)}
      {const hits = $derived(cssPercent(SAMPLE_LOOKUPS - reads, SAMPLE_LOOKUPS))}
      <span class="hits" style:--hits={hits} data-part="hits-{depth}">
        {['Root', 'Branches', 'Leaves'][depth]} <b>{hits}</b>
      </span>
    {:else}
      {#each now.cached.toSorted((a, b) => a - b) as number (number)}
        <PageBox {number} place="cache" part="cached-{number}">{kindOf(number)}</PageBox>
      {/each}
    {/each}
  </div>
{/snippet}

<Figure {player} {question} storyPresses={isLarge ? 3 : 5} hasCode={false} actions={() => buttons}>
  {#snippet stage()}
    <PageMap
      {player}
      copiesBetween={tripsBetween}
      {client}
      {memory}
      {memoryNote}
      diskNote="{grouped(now.rowCount)} rows in {grouped(pageCount)} {pageCount === 1
        ? 'page'
        : 'pages'} of {sizeText(now.pageBytes)}"
    >
      {#snippet disk()}<TreeView {now} before={player.leg?.before} />{/snippet}
    </PageMap>
  {/snippet}
  {#snippet controls()}
    <label class="ui-field">
      <Prose text={isLarge ? 'Key' : 'Next key'} />
      <input
        class="control control-mono"
        type="number"
        inputmode="numeric"
        required
        min="1"
        max={keyMax}
        bind:this={field}
        bind:value={key.value}
        oninput={() => field.setCustomValidity('')}
        onkeydown={(event) =>
          event.key === 'Enter' && request(suggestedVerb === 'insert' ? 'insert' : 'find')}
      />
    </label>
  {/snippet}
</Figure>

<style>
.cost {
  margin-inline-start: auto;
}

.cache {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 3px;
  height: 2rem;
}

.hits {
  padding-inline: 2px;
  background: linear-gradient(to right, var(--c-volatile) var(--hits), var(--surface) 0) 0 100% /
    100% 0.5rem no-repeat;
  font-size: var(--text-label);
}

input.control {
  width: 5.5rem;
  padding-inline: var(--space-2) 0;
  font-size: 1rem;
}
</style>
