<script lang="ts">
// The SQL editor of the chapters, the exercises and the SQL lab. It starts as a plain text area.
// CodeMirror (sql-view.ts) loads on first use and takes over; if loading fails, the text area stays.
import { onMount } from 'svelte';
import type { Tables, TextError } from '../../answer-schema.ts';
import type { SqlView } from './sql-view.ts';

interface Props {
  value: string;
  /** The accessible name. */
  label: string;
  /** The tables and columns to complete. */
  tables: Tables;
  /** The error of the last run, which is marked until the text changes. */
  error?: TextError | undefined;
  placeholder?: string;
  /** The height in lines. A longer text scrolls. In a flex column, the editor also grows. */
  rows?: number;
  /** Adds lines until the whole text fits. */
  grows?: boolean;
  /** Called for Ctrl or Cmd + Enter. */
  onrun: () => void;
  /** Called after the reader has changed `value`. */
  onedit?: () => void;
  onblur?: () => void;
}
let {
  value = $bindable(),
  label,
  tables,
  error,
  placeholder = '',
  rows = 3,
  grows = false,
  onrun,
  onedit,
  onblur,
}: Props = $props();

let root: HTMLElement;
let field: HTMLTextAreaElement | undefined = $state();
let view: SqlView | undefined = $state.raw();
/** The text area has no marks, so an edit in it has to cancel the one that is still to be drawn. */
let outdated: TextError | undefined;

onMount(() => {
  if (field?.matches(':hover, :focus')) void load();
  return () => view?.destroy();
});

$effect(() => view?.setTables(tables));
$effect(() => view?.follow(value));
$effect(() => {
  if (view) view.markError(error === outdated ? undefined : error);
  else if (error?.offset !== undefined) void load();
});

export function focus(): void {
  (view ?? field)?.focus();
}

async function load(): Promise<void> {
  const loaded = await import('./sql-view.ts').catch(() => undefined);
  if (!loaded || view || !field) return;
  view = new loaded.SqlView({ parent: root, field, onedit: edit, onrun: () => onrun() });
}

function edit(text: string): void {
  outdated = error;
  value = text;
  onedit?.();
}

function onkeydown(event: KeyboardEvent): void {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  onrun();
}
</script>

<div class="sql-editor" style:--rows={rows} bind:this={root} onfocusout={onblur}>
  {#if grows}<div class="sizer">{`${value || placeholder} `}</div>{/if}
  {#if !view}
    <textarea
      aria-label={label}
      {placeholder}
      autocomplete="off"
      autocapitalize="off"
      autocorrect="off"
      spellcheck="false"
      bind:value={() => value, edit}
      bind:this={field}
      onpointerover={load}
      onfocus={load}
      {onkeydown}></textarea>
  {/if}
</div>

<style>
.sql-editor {
  position: relative;
  flex: auto;
  min-height: calc(var(--rows) * 1.4rem + 2 * var(--space-1) + 2 * var(--stroke));
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  color: var(--ink);
  /* Safari on iOS zooms in on a field whose text is smaller. */
  font: 1rem / 1.4 var(--font-mono);
  font-variant-ligatures: none;
  overflow-anchor: none; /* otherwise the page jumps when CodeMirror replaces the text area */
}

@media (pointer: fine) {
  .sql-editor {
    font-size: 0.875rem;
  }
}

.sql-editor:has(:focus-visible) {
  outline: 2.5px solid var(--accent);
  outline-offset: 2px;
}

/* An invisible copy of the text, which wraps as the editor does and gives it its height. */
.sizer {
  padding: var(--space-1) var(--space-2);
  overflow-wrap: anywhere;
  white-space: break-spaces;
  visibility: hidden;
}

textarea,
.sql-editor > :global(.cm-editor) {
  position: absolute !important; /* CodeMirror's own rule is important too */
  inset: 0;
  width: 100%;
  height: 100%;
  margin: 0;
}

textarea,
.sql-editor :global(.cm-editor .cm-content) {
  min-height: 100%;
  padding: var(--space-1) var(--space-2);
  background: none;
  border: 0;
  outline: none;
  font: inherit;
  resize: none;
}

.sql-editor :global(.cm-editor .cm-scroller) {
  line-height: inherit;
}

.sql-editor :global(.cm-line) {
  padding: 0;
}

::placeholder,
.sql-editor :global(.cm-placeholder) {
  color: var(--ink-soft);
}

.sql-editor :global(.cm-error) {
  background: var(--c-corrupt-wash);
  text-decoration: underline;
  text-decoration-color: var(--wrong);
  text-decoration-style: wavy;
  text-decoration-skip-ink: none;
}
</style>
