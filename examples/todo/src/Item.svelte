<!-- One row of the list, which becomes a form while it is being edited. -->
<script lang="ts">
import { tick } from 'svelte';
import type { Todo } from './database.ts';

interface Props {
  todo: Todo;
  /** Saves the change, and resolves to whether it succeeded. So does `onedit`. */
  ontoggle: (isDone: boolean) => Promise<boolean>;
  onedit: (text: string) => Promise<boolean>;
  ondelete: () => void;
  ontag: (tag: string) => void;
}

let { todo, ontoggle, onedit, ondelete, ontag }: Props = $props();

let isDone = $derived(todo.doneAtMs !== null);
/** The text being edited, or undefined outside of editing. */
let draft = $state<string>();
let editButton = $state<HTMLElement>();

async function toggle(): Promise<void> {
  if (!(await ontoggle(isDone))) isDone = todo.doneAtMs !== null;
}

function startEditing(): void {
  draft = [todo.title, ...todo.tags.map((tag) => `#${tag}`)].join(' ');
}

async function stopEditing(): Promise<void> {
  draft = undefined;
  await tick();
  editButton?.focus();
}

async function submit(event: SubmitEvent): Promise<void> {
  event.preventDefault();
  if (draft && (await onedit(draft))) await stopEditing();
}
</script>

<li>
  {#if draft === undefined}
    <div class="text">
      <label>
        <input type="checkbox" bind:checked={isDone} onchange={toggle} />
        <span>{todo.title}</span>
      </label>
      {#each todo.tags as tag (tag)}
        <button class="tag" onclick={() => ontag(tag)}>#{tag}</button>
      {/each}
    </div>
    <button aria-label="Edit {todo.title}" onclick={startEditing} bind:this={editButton}>
      Edit
    </button>
    <button aria-label="Delete {todo.title}" onclick={ondelete}>Delete</button>
  {:else}
    <form onsubmit={submit}>
      <input
        aria-label="Title and tags"
        maxlength="200"
        required
        bind:value={draft}
        onkeydown={({ key }) => key === 'Escape' && stopEditing()}
        {@attach (input) => input.focus()}
      />
      <button class="primary">Save</button>
      <button type="button" onclick={stopEditing}>Cancel</button>
    </form>
  {/if}
</li>
