<script lang="ts">
// A place to write code. It begins as a text area, which is there at once and without scripts. The
// real editor (code-editor.ts) is fetched when the reader points at it or focuses it, and takes over
// what was typed until then. If it can't be fetched, the text area goes on.
import { onMount } from 'svelte';
import type { CodeEditor } from './code-editor.ts';
import type { KnownName } from './known-names.ts';
import type { WrongLine } from './line-marks.ts';

interface Props {
  code: string;
  /** What the code is, for those who can't see that it is code. */
  label: string;
  /** A line with an error, and what is wrong with it. */
  wrong?: WrongLine | undefined;
  /** The line that is running now: a figure says so, for one. */
  currentLine?: number | undefined;
  /** What the exercise offers: suggested while the reader types, and explained at the cursor. */
  names?: readonly KnownName[] | undefined;
  onrun: () => void;
}
let { code = $bindable(), label, wrong, currentLine, names = [], onrun }: Props = $props();

const uid = $props.id();
let area: HTMLTextAreaElement | undefined = $state();
let place: HTMLElement;
let editor: CodeEditor | undefined = $state.raw();
/** What stood there before it was replaced, if that was before the editor came: for its undo. */
let replaced: string | undefined;
let loading: Promise<CodeEditor | undefined> | undefined;
let known: KnownName | undefined = $state.raw();
const lines = $derived(code.split('\n').length);

onMount(() => {
  if (area?.matches(':hover, :focus')) load();
  return () => editor?.destroy();
});

$effect(() => editor?.follow(code));
// There may be a line to show though the reader has pressed Run and nothing else.
$effect(() => {
  if (wrong !== undefined || currentLine !== undefined) load();
});
$effect(() => editor?.markWrong(wrong));
$effect(() => editor?.markCurrent(currentLine));

/** Puts the focus on a line and selects it. */
export async function select(line: number): Promise<void> {
  (editor ?? (await load()))?.select(line);
}

/** Replaces everything; undo brings it back. */
export function replaceAll(text: string): void {
  if (!editor) {
    replaced ??= code;
    code = text;
    area?.focus(); // which fetches the editor
  }
  editor?.replaceAll(text);
}

function load(): Promise<CodeEditor | undefined> {
  loading ??= import('./code-editor.ts').then(takeOver, () => {
    loading = undefined; // the next use tries again
    return undefined;
  });
  return loading;
}

function takeOver({ CodeEditor }: typeof import('./code-editor.ts')): CodeEditor {
  const hasFocus = area !== undefined && document.activeElement === area;
  editor = new CodeEditor({
    parent: place,
    code: replaced ?? code,
    selection: replaced === undefined ? selectionOf(area) : { anchor: 0, head: 0 },
    label,
    describedBy: `${uid}-keys`,
    names,
    onchange: (text) => (code = text),
    onname: (name) => (known = name),
    onrun: () => onrun(),
  });
  if (hasFocus) editor.focus();
  return editor;
}

function selectionOf(area: HTMLTextAreaElement | undefined) {
  return { anchor: area?.selectionStart ?? 0, head: area?.selectionEnd ?? 0 };
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  onrun();
}
</script>

<div class="editor" bind:this={place}>
  {#if !editor}
    <div class="numbers" aria-hidden="true">
      {#each { length: lines }, index (index)}<span>{index + 1}</span>{/each}
    </div>
    <textarea
      aria-label={label}
      aria-describedby="{uid}-keys"
      rows={Math.max(lines + 1, 8)}
      wrap="off"
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off"
      bind:value={code}
      bind:this={area}
      onpointerover={load}
      onfocus={load}
      {onkeydown}
    ></textarea>
  {/if}
</div>
{#if names.length > 0}
  <p class="explained">
    {#if known}<code>{known.signature}</code> {known.say}{:else}Put the cursor on a name such as
      <code>{names[0]?.name}</code> to see what it does.{/if}
  </p>
{/if}
<p class="keys" id="{uid}-keys">
  JavaScript or TypeScript. <kbd>Ctrl</kbd> + <kbd>Enter</kbd> runs it, and <kbd>Escape</kbd> stops it. While you type, <kbd>Tab</kbd> takes a suggestion
  or indents; after <kbd>Escape</kbd> it leaves.
</p>

<style>
  .editor {
    --editor-height: 80svh;
    container-type: inline-size; /* a message is as wide as what is seen of the code */

    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    max-height: var(--editor-height);
    overflow: hidden auto;
    background: var(--ground);
    border-bottom: var(--stroke) solid var(--ink);
    font-family: var(--font-mono);
    font-size: 1rem;
    line-height: 1.5;
    font-variant-ligatures: none;
  }

  .editor > :global(.cm-editor) {
    grid-column: 1 / -1;
    min-width: 0;
  }

  .numbers {
    display: flex;
    flex-direction: column;
    min-width: 2ch;
    padding: var(--space-2);
    color: var(--ink-soft);
    text-align: end;
    user-select: none;
  }

  .editor:has(:focus-visible) {
    outline: 2.5px solid var(--accent);
    outline-offset: 2px;
  }

  .editor textarea:focus-visible {
    outline: none;
  }

  .editor textarea {
    display: block;
    resize: none;
    overflow: auto hidden;
    padding-inline-start: var(--space-1);
    border: 0;
    line-height: inherit;
    tab-size: 2;
  }

  .explained,
  .keys {
    margin: var(--space-2) 0 0;
    font-family: var(--font-ui);
    font-size: var(--text-label);
    color: var(--ink-soft);
  }

  .explained {
    min-height: 2lh;
    font-size: var(--text-ui);
  }

  .explained code {
    color: var(--ink);
    font-family: var(--font-mono);
    font-size: 0.875rem;
  }

  .keys kbd {
    font-family: var(--font-mono);
    font-size: var(--text-min);
  }

  /* Beside the table of contents of a tablet, and on a phone, code takes the exercise's whole width. */
  @media (width < 64rem) {
    .editor {
      margin-inline: calc(-1 * var(--space-6));
    }
  }

  @media (max-width: 45em) {
    .editor {
      margin-inline: calc(-1 * var(--space-4));
    }
  }

  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
</style>
