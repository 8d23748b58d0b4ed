<script lang="ts">
// A button-driven console for a real database in the page.
//
// The engine is loaded on the first button press, from the public URL that any page can import. The
// data survives a reload, and the database opens automatically for returning visitors.
import { onMount } from 'svelte';
import type { FerrisConsole } from '../../../kit/engine.ts';

/** A call and its result, as the console displays them. */
interface Line {
  readonly id: number;
  readonly call: string;
  readonly answer: string;
  readonly failed: boolean;
}

/** The part of the engine module that this component uses. */
interface EngineModule {
  readonly FerrisConsole: new () => FerrisConsole;
}

const NAME = 'try-it';
const BEEN_HERE = 'ferrisdb-try-it';
const LINES_MAX = 6;

let key = $state('crab');
let value = $state('orange');
let lines: readonly Line[] = $state.raw([]);
let entries: readonly [string, string][] = $state.raw([]);
let place = $state('The database is closed');
let busy = $state(false);
let ready = $state(false);
let opening: Promise<FerrisConsole> | undefined;
let calls = 0;

onMount(() => {
  ready = true;
  if (hasBeenHere()) scan();
});

/**
 * Reports whether the reader has opened the database before. If the browser blocks storage,
 * accessing `localStorage` throws, and there is no saved data to reopen.
 */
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
    // Without the flag, the database simply starts closed on the next visit.
  }
}

function open(): Promise<FerrisConsole> {
  opening ??= openFirst();
  opening.catch(() => {
    opening = undefined;
  });
  return opening;
}

async function openFirst(): Promise<FerrisConsole> {
  // The `ferrisdb` global (src/site/Console.astro) knows the module's URL.
  const { ferrisdb } = window as unknown as { ferrisdb: { load(): Promise<EngineModule> } };
  const engine = await ferrisdb.load();
  const shell = new engine.FerrisConsole();
  const { kind, runsIn, notice } = await shell.open({ name: NAME });
  // Drop the technical reason for a fallback, which the notice gives in parentheses.
  place =
    notice?.split(' (')[0] ?? `The database, on ${kind === 'opfs' ? 'OPFS' : kind}, in ${runsIn}`;
  remember();
  return shell;
}

/** Runs one call, shows its result and refreshes the list of entries. */
async function run(call: string, act: (shell: FerrisConsole) => Promise<string>): Promise<void> {
  busy = true;
  try {
    const shell = await open();
    const answer = await act(shell);
    entries = await shell.scan();
    message(call, answer || counted(), false);
  } catch (error) {
    message(call, error instanceof Error ? error.message : String(error), true);
  } finally {
    busy = false;
  }
}

function counted(): string {
  return entries.length === 1 ? '1 key' : `${entries.length} keys`;
}

function message(call: string, answer: string, failed: boolean): void {
  lines = [...lines, { id: calls++, call, answer, failed }].slice(-LINES_MAX);
}

const quoted = (text: string) => JSON.stringify(text);

const put = () => run(`put(${quoted(key)}, ${quoted(value)})`, (shell) => shell.put(key, value));
const get = () =>
  run(`get(${quoted(key)})`, async (shell) => {
    const found = await shell.get(key);
    return found === undefined ? 'undefined' : quoted(found);
  });
const remove = () => run(`delete(${quoted(key)})`, (shell) => shell.delete(key));
const scan = () => run('scan()', async () => '');
const crash = () =>
  run('crash()', async (shell) => {
    const { written, recovered, lost } = await shell.crash();
    return `written ${written}, recovered ${recovered}, lost ${lost}`;
  });
</script>

<section
  class="try not-content"
  aria-label="Try it here"
  data-try-it
  data-state={ready ? 'ready' : 'loading'}
>
  <form
    onsubmit={(event) => {
      event.preventDefault();
      put();
    }}
  >
    <label>
      key <input bind:value={key} autocomplete="off" autocapitalize="off" spellcheck="false" />
    </label>
    <label>value <input bind:value autocomplete="off" spellcheck="false" /></label>
    <div class="buttons">
      <button class="action" disabled={!ready || busy}>Put</button>
      <button class="action" type="button" disabled={!ready || busy} onclick={get}>Get</button>
      <button class="action" type="button" disabled={!ready || busy} onclick={remove}>
        Delete
      </button>
      <button class="action" type="button" disabled={!ready || busy} onclick={scan}>Scan</button>
      <button
        class="action"
        type="button"
        data-kind="fault"
        disabled={!ready || busy}
        onclick={crash}
      >
        Crash
      </button>
    </div>
  </form>
  <div class="sides">
    <div class="said" role="log" aria-label="Calls and results">
      {#each lines as line (line.id)}
        <p data-failed={line.failed}><span>{line.call}</span><b>{line.answer}</b></p>
      {:else}
        <p class="quiet">Press a button to load the engine and open a database.</p>
      {/each}
    </div>
    <div class="held">
      <table>
        <caption>{place}</caption>
        <tbody>
          {#each entries as [name, held] (name)}
            <tr>
              <th scope="row"><span class="field" data-field="key">{name}</span></th>
              <td><span class="field" data-field="value">{held}</span></td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  </div>
</section>

<style>
.try {
  max-width: var(--figure-full);
  margin-block: var(--space-8);
  padding: var(--space-4);
  background: var(--surface);
  border-block: 2px solid var(--ink);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
}

form,
.buttons {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--space-2) var(--space-3);
}

.buttons {
  gap: var(--space-2);
}

label {
  display: grid;
  flex: 1 1 9rem;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  min-width: 0;
  min-height: var(--target);
  padding: 0 var(--space-3);
  background: var(--ground);
  border: 0;
  border-bottom: var(--stroke) solid var(--ink);
  border-radius: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

.sides {
  display: grid;
  grid-template-columns: 3fr 2fr;
  gap: var(--space-6);
  min-height: 13rem;
  margin-top: var(--space-4);
}

.said {
  font-family: var(--font-mono);
  font-size: var(--text-label);
  line-height: 1.5;
}

.said p {
  display: grid;
  margin: 0;
  padding: var(--space-1) var(--space-2);
  overflow-wrap: anywhere;
}

.said p:nth-child(odd) {
  background: var(--band);
}

.said .quiet {
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  color: var(--ink-soft);
}

.said b {
  font-weight: 600;
  color: var(--c-durable);
}

.said [data-failed='true'] b {
  color: var(--wrong);
}

.held {
  max-height: 20rem;
  overflow: auto;
}

table {
  width: 100%;
  border-collapse: collapse;
}

caption {
  padding-block-end: var(--space-1);
  font-size: var(--text-label);
  text-align: start;
  color: var(--ink-soft);
}

tr {
  border-bottom: 1px solid var(--line);
}

th,
td {
  height: 2.25rem;
  padding: 0 var(--space-1);
  text-align: start;
  overflow-wrap: anywhere;
}

@media (max-width: 45em) {
  .sides {
    grid-template-columns: 1fr;
    gap: var(--space-3);
  }

  .buttons {
    width: 100%;
  }

  .buttons .action {
    flex: 1 1 auto;
    justify-content: center;
  }
}
</style>
