<script lang="ts">
// The SQL editor. It starts PostgreSQL in a worker at the reader's request, in the state of the
// opening figure, and after each run draws the page that the run changed.
import { onMount, tick } from 'svelte';
import { WorkerClient, type WorkerError } from '../../../kit/page/worker-client.ts';
import { counted, listText } from '../../../kit/text/format.ts';
import type { TextError } from '../../../systems/sql/answer-schema.ts';
import SqlEditor from '../../../systems/sql/draw/editor/SqlEditor.svelte';
import type { Change } from './changes.ts';
import { DIRECTORY, DOWNLOAD_MB } from './download.ts';
import HeapView from './HeapView.svelte';
import type { Heap } from './heap.ts';
import OutcomeView from './OutcomeView.svelte';
import { openingFigure } from './opening-figure.ts';
import type { Calls } from './postgres-worker.ts';
import { EXAMPLES, UPDATE, UPDATES } from './scripts.ts';
import type { Outcome, Tables } from './session.ts';

/** A component with a label stays in the text, and is not moved to the margin. */
let { label }: { label: string } = $props();

let phase: 'off' | 'starting' | 'ready' | 'running' = $state('off');
let status = $state('');
let text = $state(`${UPDATE};`);
let outcomes: readonly Outcome[] = $state.raw([]);
let omittedCount = $state(0);
let heap: Heap | string = $state.raw('');
let tables: Tables = $state.raw({});
let changes: readonly Change[] | undefined = $state.raw();
let error: TextError | undefined = $state.raw();
let isHydrated = $state(false);
let isDownloaded = $state(false);
let page = 0;
let root: HTMLElement;

const client = new WorkerClient<Calls, number>(
  () => new Worker(new URL('./postgres-worker.ts', import.meta.url), { type: 'module' }),
  (bytes) =>
    (status = `Starting PostgreSQL: ${Math.round(bytes / 1e6)} of ${DOWNLOAD_MB} MB downloaded.`),
);
onMount(() => {
  isHydrated = true;
  return () => client.stop();
});

/** Runs a request and redraws the table. After a failure, the worker is discarded with its data. */
async function perform(
  next: 'starting' | 'running',
  request: () => Promise<unknown>,
): Promise<void> {
  phase = next;
  try {
    await request();
    heap = await client.call('inspect', page);
    [phase, status, isDownloaded] = ['ready', '', true];
  } catch (failure) {
    client.stop();
    [phase, status] = ['off', failureOf(failure as WorkerError)];
  }
  await tick();
  // An error follows the output of the statements before it.
  if (outcomes.at(-1)?.error) root.querySelector('.result')?.scrollBy(0, Number.MAX_SAFE_INTEGER);
  // A page of narrow rows is taller than its room.
  const version = [...root.querySelectorAll('.written')].at(-1);
  const drawing = version?.closest('.drawing');
  if (version && drawing) {
    const { top, bottom } = drawing.getBoundingClientRect();
    const y = version.getBoundingClientRect().bottom;
    if (y < top + version.clientHeight || y > bottom) drawing.scrollBy(0, y - (top + bottom) / 2);
  }
  // The pressed button may have been removed. Focusing the text would open a phone's keyboard.
  if (document.activeElement === document.body)
    root.querySelector<HTMLElement>('[data-primary]')?.focus({ preventScroll: true });
}

/** Turns to the page of the latest change, and returns the changes. */
async function follow(): Promise<readonly Change[] | undefined> {
  const survey = await client.call('survey', page);
  tables = survey?.tables ?? tables;
  page = survey?.changes[0]?.page ?? page;
  return survey?.changes;
}

/** Compares only the start and the end of a run, between which a version can come and go. */
function changesText(all: readonly Change[]): string {
  const pages = all.map((change) => change.page).sort((a, b) => a - b);
  if (pages.length === 0) return 'The table accounts has the same versions as before.';
  if (pages.length > 3) return `Versions in accounts changed on ${counted(pages.length, 'page')}.`;
  return `Versions in accounts changed on page${pages.length > 1 ? 's' : ''} ${listText(pages)}.`;
}

function failureOf({ kind }: WorkerError): string {
  if (kind === 'stopped')
    return 'PostgreSQL was stopped, and your changes to the database were discarded.';
  if (phase === 'running')
    return 'PostgreSQL exited during that statement, and has to be started again.';
  return 'PostgreSQL could not be loaded. It is not part of the offline copy, so check your connection and try again.';
}

function start(): void {
  client.stop();
  const directory = new URL(import.meta.env.BASE_URL + DIRECTORY, location.href).href;
  const shown = openingFigure.statements;
  const statements = shown.length > UPDATES.setup.length ? shown : UPDATES.setup;
  [status, page] = ['Starting PostgreSQL.', 0];
  [outcomes, changes, error] = [[], undefined, undefined];
  void perform('starting', () => client.call('start', { directory, statements }).then(follow));
  void tick().then(() => root.scrollIntoView({ block: 'nearest' }));
}

function run(): void {
  if (phase !== 'ready') return;
  status = 'Running. Stopping a statement discards your changes to the database.';
  void perform('running', async () => {
    const sql = text;
    ({ outcomes, omittedCount } = await client.call('run', sql));
    const { error: message, errorOffset: offset } = outcomes.at(-1) ?? {};
    error = message && sql === text ? { message, offset } : undefined;
    changes = await follow();
  });
}

function showPage({ valueAsNumber }: HTMLInputElement): void {
  page = Math.max(0, Math.floor(valueAsNumber) || 0);
  if (phase === 'ready') void perform('running', async () => {});
}
</script>

<!-- The margin stays empty beside a `.figure`, so it cannot show another state of the table. -->
<div
  class={['own-sql not-content ui-text', { figure: phase !== 'off' }]}
  role="group"
  aria-label={label}
  data-state={isHydrated ? 'ready' : 'loading'}
  data-phase={phase}
  bind:this={root}
>
  <div class="panes">
    <div class="input">
      {#if phase === 'off'}
        <p>
          <button class="action" type="button" data-primary onclick={start}>
            {isDownloaded ? 'Start PostgreSQL again' : `${label} (${DOWNLOAD_MB} MB download)`}
          </button>
        </p>
      {:else if phase === 'starting'}
        <p><button class="action" type="button" onclick={() => client.stop()}>Cancel</button></p>
      {:else}
        <p class="schema ui-mono ui-small">
          {#each Object.entries(tables) as [name, columns] (name)}
            <span><b>{name}</b> ({columns.join(', ')})</span>
          {/each}
        </p>
        <SqlEditor bind:value={text} label="SQL statements" {tables} {error} onrun={run} />
        <div class="buttons">
          <button
            class="action"
            type="button"
            data-primary
            aria-disabled={phase !== 'ready'}
            onclick={run}
          >
            Run
          </button>
          <select
            class="control"
            aria-label="Examples"
            onchange={({ currentTarget }) => {
              [text, error] = [currentTarget.value, undefined];
              currentTarget.selectedIndex = 0;
            }}
          >
            <option disabled selected>Examples</option>
            {#each Object.entries(EXAMPLES) as [name, sql] (name)}<option value={sql}>
                {name}
              </option>{/each}
          </select>
          <button
            class="action"
            type="button"
            onclick={() => (phase === 'running' ? client.stop() : start())}
          >
            {phase === 'running' ? 'Stop' : 'Restart'}
          </button>
        </div>
      {/if}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll it) -->
      <div class="result" role="status" tabindex={outcomes.length > 0 ? 0 : undefined}>
        {#if status}
          <p>{status}</p>
        {:else if outcomes.length > 0}
          {#if omittedCount > 0}<p>The output omits {counted(omittedCount, 'statement')}.</p>{/if}
          {#each outcomes as outcome (outcome)}<OutcomeView {outcome} />{/each}
          {#if outcomes.at(-1)?.isInTransaction}
            <p>Your transaction is still open. End it with COMMIT or ROLLBACK.</p>
          {/if}
          {#if changes && 'accounts' in tables}<p>{changesText(changes)}</p>{/if}
        {:else if phase === 'ready'}
          <p class="ui-note">The drawing will outline the versions that your SQL writes.</p>
        {/if}
      </div>
    </div>
    {#if phase === 'ready' || phase === 'running'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll it) -->
      <div class="drawing" role="region" aria-label="The table accounts" tabindex="0">
        {#if typeof heap === 'string'}
          <p class="ui-panel">{heap}</p>
        {:else}
          {const { number } = $derived(heap.page)}
          <HeapView {heap} written={changes?.find((change) => change.page === number)?.items}>
            <label>
              <b>Page</b>
              <input
                type="number"
                min="0"
                max={heap.pages - 1}
                value={number}
                onchange={({ currentTarget }) => showPage(currentTarget)}
              />
            </label>
          </HeapView>
        {/if}
      </div>
    {/if}
  </div>
</div>

<style>
/* Until it starts, the editor is one button, beside the figure in the margin. */
.own-sql:not(.figure) {
  max-width: var(--measure);
}

.figure .panes {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  gap: var(--space-1) var(--space-6);
  height: clamp(28rem, 100svh - 5.75rem, 40rem);
  padding: var(--space-2);
}

.input {
  display: flex;
  flex-direction: column;
  gap: var(--space-1);
  min-height: 0;
}

.schema {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-4);
}

.buttons {
  display: grid;
  grid-template-columns: 5rem minmax(0, 1fr) 6rem;
  gap: var(--space-2);
}

.buttons > button {
  justify-content: center;
}

.figure .result {
  height: 6.5rem;
  overflow: auto;
}

/* The browser would otherwise scroll to follow a version that new ones have moved far down. */
.drawing {
  container: figure / inline-size;
  padding: 1px;
  overflow-y: auto;
  overflow-anchor: none;
}

input {
  width: 4.5rem;
  padding-inline: var(--space-1);
  background: var(--surface);
  border: 1px solid var(--line-strong);
}

@container figure (width >= 46rem) {
  .figure .panes {
    grid-template: minmax(0, 1fr) / repeat(2, minmax(0, 1fr));
    height: 26rem;
    padding: var(--space-4);
  }

  .figure .result {
    flex: 4 1 0;
  }
}
</style>
