<script lang="ts">
// One engine on two storage backends. Every operation goes to both, and a reload tells them apart.
//
// The engine is loaded by the first press, or at once for a reader who has stored data before.
import { onMount } from 'svelte';
import { plural } from '../../../kit/text/format.ts';
import Prose from '../../../kit/ui/Prose.svelte';
import TextField from '../../../kit/ui/TextField.svelte';
import Backend from './Backend.svelte';
import { type Contents, openSide, type Side } from './side.ts';

const BEEN_HERE = 'ferrisdb-try-it';
const PROMPT = 'The same engine runs on two storage backends. Put a key to write it to both.';
const NAMES: Record<string, string> = { opfs: 'OPFS', idb: 'IndexedDB', memory: 'Memory' };

let key = $state('crab');
let value = $state('orange');
let memory: Contents | undefined = $state.raw();
let stored: Contents | undefined = $state.raw();
let caption = $state(PROMPT);
let isReady = $state(false);
const sides: Side[] = [];
/** Resolves when all presses so far have finished. Never rejects. */
let queue = Promise.resolve();

const kind = $derived(stored?.kind ?? 'opfs');
const suggestsReload = $derived((memory?.keys.length ?? 0) > 0);

onMount(() => {
  isReady = true;
  if (hasBeenHere()) run(async () => {}, reopened);
});

/** If the browser blocks storage, `localStorage` throws, and there is no data to reopen. */
function hasBeenHere(): boolean {
  try {
    return localStorage.getItem(BEEN_HERE) !== null;
  } catch {
    return false;
  }
}

function remember(): void {
  try {
    localStorage.setItem(BEEN_HERE, 'yes');
  } catch {
    // Without the flag, the next visit opens the database at its first press.
  }
}

/** Applies an operation to both sides after the earlier presses, and draws the result. */
function run(
  operate: (side: Side) => Promise<unknown>,
  captionOf: (now: Contents) => string,
): void {
  queue = queue.then(async () => {
    try {
      if (sides.length < 2) caption = 'Opening both databases…';
      sides[0] ??= await openSide('memoryFiles');
      sides[1] ??= await openSide('opfsFiles');
      remember();
      await sides[1].database();
      await Promise.all(sides.map(operate));
      [memory, stored] = await Promise.all([sides[0].read(), sides[1].read()]);
      caption = captionOf(stored);
    } catch (error) {
      caption = `That failed, so try again. ${(error as Error).message}`;
    }
  });
}

function reopened({ files, keys, replayed, isInOtherTab }: Contents): string {
  if (kind === 'memory') return 'This browser allows no storage, so both sides start empty.';
  if (files.length === 0) return PROMPT;
  const start = `Memory is empty. ${NAMES[kind]} still has ${plural(keys.length, 'key')}`;
  if (isInOtherTab) return `${start}. Another tab has kept it open, so it needed no recovery.`;
  const tables = files.some((file) => file.kind === 'table') ? ' Tables need no replay.' : '';
  return `${start}: the engine replayed ${plural(replayed, 'record')} from its log.${tables}`;
}

function put(event: SubmitEvent): void {
  event.preventDefault();
  const entry = [key, value] as const;
  run(
    ({ shell }) => shell.put(...entry),
    () =>
      kind === 'memory'
        ? 'This browser allows no storage, so both sides keep the write in memory until a reload.'
        : 'Each side appended the write to its log. Which side will have it after a reload?',
  );
}

function remove(): void {
  const deleted = key;
  run(
    ({ shell }) => shell.delete(deleted),
    () => 'A delete is a write too: each side appended a record that marks the key as deleted.',
  );
}

function flush(): void {
  run(
    async (side) => (await side.database()).flush(),
    ({ files }) =>
      files.some((file) => file.kind === 'table')
        ? 'The logs are empty, because the stored keys are now in sorted tables.'
        : 'There are no keys to keep in a table. Put a key first.',
  );
}

function crash(): void {
  let wasInOtherTab = false;
  run(
    async (side) => {
      if ((await side.database()).runsIn === 'another tab') wasInOtherTab = true;
      await side.shell.crash();
    },
    ({ replayed }) => {
      const first = `Memory replayed ${plural(memory?.replayed ?? 0, 'record')}`;
      const name = NAMES[kind];
      if (kind === 'memory' && !wasInOtherTab)
        return `${first} after its engine crashed. The fallback’s files were lost with its engine.`;
      return wasInOtherTab
        ? `${first} after its engine crashed. The engine of ${name} runs in another tab, so only the connection to it was lost.`
        : `The engines crashed, but the page did not, so both sides kept their files. ${first}, and ${name} replayed ${replayed}.`;
    },
  );
}

/** Another tab shares the right side, and may have changed it. */
function refresh(): void {
  let before = '';
  if (stored === undefined) return;
  run(
    async () => (before = JSON.stringify(stored?.keys)),
    ({ keys }) =>
      JSON.stringify(keys) === before ? caption : 'Another tab has changed the stored keys.',
  );
}

function erase(): void {
  run(
    (side) => side.erase(),
    () => 'Both databases have been deleted. Put a key to start again.',
  );
}
</script>

<svelte:window onfocus={refresh} />

<section
  class="try not-content ui-text ui-stack"
  aria-label="Try it here"
  data-try-it
  data-state={isReady ? 'ready' : 'loading'}
>
  <!-- The controls come first, so that they stay in place while the files grow. -->
  <form onsubmit={put}>
    <fieldset class="ui-row" disabled={!isReady}>
      <TextField label="Key" bind:value={key} characters={8} />
      <TextField label="Value" bind:value characters={8} />
      <div class="ui-row">
        <button class="action" data-primary={suggestsReload ? undefined : ''}>Put</button>
        <button class="action" type="button" onclick={remove}>Delete</button>
        <button class="action" type="button" onclick={flush}>Flush</button>
        <button class="action" type="button" data-kind="fault" onclick={crash}>Crash</button>
      </div>
      <button
        class="action"
        type="button"
        data-primary={suggestsReload ? '' : undefined}
        onclick={() => queue.then(() => location.reload())}
      >
        Reload the page
      </button>
      <button class="action" type="button" onclick={erase}>Erase both</button>
    </fieldset>
  </form>
  <p role="status"><Prose text={caption} /></p>
  <div class="sides">
    <Backend name="Memory" isVolatile contents={memory} />
    {#key kind}
      <Backend
        name={kind === 'opfs' ? 'OPFS' : `${NAMES[kind]} (fallback)`}
        isVolatile={kind === 'memory'}
        contents={stored}
      />
    {/key}
  </div>
</section>

<style>
.try {
  max-width: var(--figure-full);
  margin-block: var(--space-4);
  padding: var(--space-3);
  background: var(--surface);
  border-block: 2px solid var(--ink);
}

.sides {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--space-2);
  overflow-anchor: none;
}

p {
  min-height: 2lh;
  font: 1.0625rem / 1.35 var(--font-prose);
}

fieldset {
  min-width: 0;
  padding: 0;
  border: 0;
}

.action {
  padding-inline-end: var(--space-3);
}

.action:not([data-kind]) {
  padding-inline-start: var(--space-3);
}

@media (width < 36rem) {
  p {
    min-height: 4lh;
  }
}
</style>
