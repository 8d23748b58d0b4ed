<script lang="ts">
// A console for the reader's store. It runs typed statements, and shows their results and the files.
import { onMount, tick } from 'svelte';
import { WorkerClient, type WorkerError } from '../../kit/page/worker-client.ts';
import LineButton from '../../tools/runner/LineButton.svelte';
import { piecesOf, statusOf } from './file-text.ts';
import type { Action, FileState, Line, Response } from './protocol.ts';
import type { Session } from './session.ts';

interface Props {
  /** The code in the editor. */
  code: string;
  /** Selects a line in the editor. */
  onselectline: (line: number) => void;
}
let { code, onselectline }: Props = $props();

const LINES_MAX = 300;
const FILES_MAX = 30;
const COMMAND_MS_MAX = 10_000;
const TIMED_OUT = `Your code timed out after ${COMMAND_MS_MAX / 1000} seconds. The next call starts with an empty disk.`;

const worker = new WorkerClient<Pick<Session, 'run'>>(
  () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
);
const history: string[] = [];
/** The history entry in the input field, or `history.length` for new input. */
let recalled = 0;
let queue = Promise.resolve();
let transcript: HTMLElement;

let input = $state('');
let pendingCount = $state(0);
let lines: readonly Line[] = $state.raw([]);
let files: readonly FileState[] = $state.raw([]);

onMount(() => () => worker.stop());

async function append(added: readonly Line[]): Promise<void> {
  lines = [...lines, ...added].slice(-LINES_MAX);
  await tick();
  transcript?.scrollTo(0, transcript.scrollHeight);
}

function failureOf({ kind, message }: WorkerError): Response {
  worker.stop();
  return { lines: [{ kind: 'error', text: kind === 'timeout' ? TIMED_OUT : message }], files: [] };
}

/** Queues the action, so that a press during a slow call is not lost. */
function send(action: Action): void {
  const command = { ...action, code };
  pendingCount++;
  queue = queue.then(async () => {
    if (action.do === 'evaluate') await append([{ kind: 'input', text: action.input }]);
    const response = await worker.call('run', command, COMMAND_MS_MAX).catch(failureOf);
    files = response.files;
    pendingCount--;
    await append(response.lines);
  });
}

function submit(event: Event): void {
  event.preventDefault();
  const typed = input.trim();
  if (typed === '') return;
  if (history.at(-1) !== typed) history.push(typed);
  recalled = history.length;
  input = '';
  send({ do: 'evaluate', input: typed });
}

function onkeydown(event: KeyboardEvent): void {
  if (event.shiftKey) return;
  if (event.key === 'Enter') submit(event);
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  // In text that the reader has edited, the arrow keys move the cursor instead.
  if (step === undefined || (input !== '' && input !== history[recalled])) return;
  event.preventDefault();
  recalled = Math.min(Math.max(recalled + step, 0), history.length);
  input = history[recalled] ?? '';
}
</script>

<div class="ui-stack not-content" role="group" aria-label="Try your store">
  <p class="ui-note">
    Type a statement that uses <code>store</code> or <code>files</code>. Variables that you declare
    last until the store is reopened.
  </p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="transcript ui-mono"
    role="log"
    aria-label="Calls and results"
    tabindex={lines.length > 0 ? 0 : -1}
    bind:this={transcript}
  >
    {#each lines as one (one)}
      <p class={one.kind}>
        <span class="text">{one.text}</span>
        <LineButton line={one.line} onselect={onselectline} />
      </p>
    {/each}
    {#if pendingCount > 0}<p class="note" aria-hidden="true">Running…</p>{/if}
  </div>
  <div class="ui-field">
    <textarea
      bind:value={input}
      {onkeydown}
      rows={Math.min(input.split('\n').length, 8)}
      aria-label="Statement"
      placeholder={'store.put("ada", "5")'}
      spellcheck="false"
      autocapitalize="off"
      autocorrect="off"
      autocomplete="off"
      enterkeyhint="send"></textarea>
    <button class="action" type="button" onclick={submit}>Enter</button>
  </div>
  <div class="ui-row">
    <button class="action" type="button" onclick={() => send({ do: 'reopen' })}>Reopen</button>
    <button class="action" type="button" data-kind="fault" onclick={() => send({ do: 'cut' })}>
      Cut the power
    </button>
    <button class="action" type="button" onclick={() => send({ do: 'erase' })}>
      Delete all files
    </button>
  </div>
  <div class="ui-stack" role="group" aria-label="Files">
    {#each files.slice(0, FILES_MAX) as file (file.name)}
      <details class={{ volatile: file.unsyncedBytes > 0 || !file.isNameDurable }}>
        <summary class="ui-break"><b class="ui-mono">{file.name}</b> {statusOf(file)}</summary>
        <p class="bytes ui-mono">
          {#each piecesOf(file.head) as { text, isHex }}<span class={{ hex: isHex }}>
              {text}
            </span>{/each}
          {#if file.sizeBytes > file.head.length}…{:else if file.sizeBytes === 0}(empty){/if}
        </p>
      </details>
    {:else}
      <p class="ui-note">The disk has no files.</p>
    {/each}
    {#if files.length > FILES_MAX}<p class="ui-note">… and {files.length - FILES_MAX} more.</p>{/if}
  </div>
</div>

<style>
p {
  overflow-wrap: anywhere;
}

.note,
.log {
  color: var(--ink-soft);
}

.transcript {
  block-size: 11rem;
  padding: var(--space-2) var(--space-3);
  overflow-y: auto;
  background: var(--ground);
  border: 1px solid var(--line);
}

.text,
.bytes span {
  white-space: pre-wrap;
}

.input {
  font-weight: 600;
}

.input::before {
  content: '› ';
}

.result::before {
  content: '= ';
}

.error {
  color: var(--wrong);
}

.error::before {
  content: '× ';
}

textarea {
  min-inline-size: 0;
  resize: none;
  field-sizing: content;
}

details {
  padding-inline: var(--space-3);
  background: var(--c-durable-wash);
  border: 1px solid var(--c-durable);
}

details.volatile {
  background: none;
  border: 1px dashed var(--c-volatile);
}

summary {
  align-content: center;
  min-block-size: var(--target);
}

.bytes {
  padding-block-end: var(--space-2);
  line-height: 1.7;
}

.hex {
  margin-inline: 2px;
  padding-inline: 2px;
  background: var(--ground);
  color: var(--ink-soft);
  outline: 1px solid var(--line);
}
</style>
