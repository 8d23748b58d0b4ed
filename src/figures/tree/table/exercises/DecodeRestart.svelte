<script lang="ts">
// Exercise: decode the entry at a restart point, and the following entry, from raw bytes.
import type { Snippet } from 'svelte';
import Exercise from '../../../../exercise/Exercise.svelte';
import HexGrid from '../../../../marks/HexGrid.svelte';
import { checkDecoded, FIELD_NAMES, FIELDS, puzzle, RESTART, type Typed } from './decode.ts';

let { label, children }: { label: string; children?: Snippet | undefined } = $props();

const { bytes, answer } = puzzle();

let typed: Record<keyof Typed, string> = $state({
  at: '',
  shared: '',
  unshared: '',
  valueBytes: '',
  key: '',
  next: '',
});
</script>

{#snippet solution()}
  <p>
    Restart point {RESTART} is at byte {answer.at}, hexadecimal {answer.at.toString(16)}. There: {answer.shared} shared, {answer.unshared} stored,
    {answer.valueBytes} of value, and the key <code>{answer.key}</code>. The next key is <code>{answer.next}</code>.
  </p>
{/snippet}

<Exercise
  id="table/decode-restart"
  {label}
  title="Decode a restart point"
  check={checkDecoded}
  hints={[
    'Begin at the end. The last four bytes are the number of restart points, and before them stands where each begins. All numbers are little-endian: the lowest byte comes first. The grid is hexadecimal; what you type may be either.',
    'An entry is: bytes shared, bytes stored, bytes of value, tag, the stored bytes of the key, the value. Each of the first four is one byte here.',
    'The characters beside the bytes are the same bytes. Keys can be read in them; the values are all tildes.',
  ]}
  {solution}
  {children}
>
  {#snippet arena(judge, changed)}
    <HexGrid {bytes} label="the block" rowsMax={8} />
    <form
      oninput={changed}
      onsubmit={(event) => {
        event.preventDefault();
        judge(typed);
      }}
    >
      {#each FIELD_NAMES as field (field)}
        <label>
          <span>{FIELDS[field]}</span>
          <input
            type="text"
            spellcheck="false"
            autocomplete="off"
            autocapitalize="off"
            bind:value={typed[field]}
          />
        </label>
      {/each}
      <button class="action">Check it</button>
    </form>
  {/snippet}
</Exercise>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(9.5rem, 1fr));
    gap: var(--space-3);
    align-items: end;
    margin-top: var(--space-4);
  }

  label {
    display: grid;
    gap: var(--space-1);
    font-size: var(--text-label);
    color: var(--ink-soft);
  }

  input {
    box-sizing: border-box;
    width: 100%;
    height: var(--target);
    padding: 0 var(--space-2);
    background: var(--surface);
    border: var(--stroke) solid var(--line-strong);
    border-radius: var(--radius);
    font-family: var(--font-mono);
    font-size: 1rem;
    color: var(--ink);
  }
</style>
