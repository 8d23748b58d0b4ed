<!-- The app: opens the database, keeps the list up to date, and reports errors. -->
<script lang="ts">
import { isFerrisError } from 'ferrisdb';
import { openDatabase, type Todo, type TodoDatabase } from './database.ts';
import Item from './Item.svelte';
import {
  addTodo,
  deleteOldTodos,
  deleteTodo,
  editTodo,
  LIST_MAX,
  setDone,
  subscribeToTodos,
} from './todos.ts';

let db = $state.raw<TodoDatabase>();
let todos = $state.raw<Todo[]>();
let tag = $state<string>();
let text = $state('');
let problem = $state('');
let heading = $state<HTMLElement>();

// An effect never runs on the server, and its cleanup runs on every hot reload.
$effect(() => {
  const opening = openDatabase();
  opening.then((opened) => deleteOldTodos((db = opened))).catch(report);
  return () => opening.then((opened) => opened.close()).catch(report);
});

// This effect runs again, after unsubscribing, when the database or the tag changes.
$effect(() => db && subscribeToTodos(db, tag, (latest) => (todos = latest), report));

function report(error: unknown): void {
  problem = isFerrisError(error, 'FERRIS_UNKNOWN_OUTCOME')
    ? 'Another tab closed while your change was being saved. Check the list before you retry.'
    : String(error);
}

/** Runs a write, and resolves to whether it succeeded. */
async function save(write: (db: TodoDatabase) => Promise<unknown>): Promise<boolean> {
  if (!db) return false;
  problem = '';
  try {
    await write(db);
    return true;
  } catch (error) {
    report(error);
    return false;
  }
}

async function add(event: SubmitEvent): Promise<void> {
  event.preventDefault();
  const entered = text.trim();
  if (entered === '') return;
  text = '';
  const isSaved = await save((db) => addTodo(db, tag ? `${entered} #${tag}` : entered));
  if (!isSaved) text ||= entered;
}

/** Moves the focus to the heading, because the pressed button may disappear. */
function show(newTag: string | undefined): void {
  tag = newTag;
  heading?.focus();
}

function remove(id: string): void {
  heading?.focus();
  void save((db) => deleteTodo(db, id));
}
</script>

<h1>To-do</h1>

<form onsubmit={add}>
  <input
    aria-label="New item"
    placeholder="Buy milk #home"
    maxlength="200"
    autocomplete="off"
    bind:value={text}
  />
  <button class="primary" disabled={!db}>Add</button>
</form>

<p role="alert">{problem || db?.notice}</p>

<header>
  <h2 tabindex="-1" bind:this={heading}>{tag ? `#${tag}` : 'All items'}</h2>
  {#if tag}<button onclick={() => show(undefined)}>Show all</button>{/if}
  <p role="status">
    {todos ? `${todos.filter(({ doneAtMs }) => doneAtMs === null).length} to do` : 'Loading…'}
  </p>
</header>

{#if todos?.length}
  <ul>
    {#each todos as todo (todo.id)}
      <Item
        {todo}
        ontoggle={(isDone) => save((db) => setDone(db, todo.id, isDone))}
        onedit={(edited) => save((db) => editTodo(db, todo.id, edited))}
        ondelete={() => remove(todo.id)}
        ontag={show}
      />
    {/each}
  </ul>
  {#if todos.length === LIST_MAX}<p class="note">Showing the newest {LIST_MAX} items.</p>{/if}
{:else if todos}
  <p class="empty">No items yet.</p>
{/if}

<p class="note">
  Open this page in another tab to see both stay in sync. Completed items are deleted after a day.
</p>
