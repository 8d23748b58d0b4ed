<script lang="ts">
// A figure that sorts the reader's keys in byte order, as the engine does.

import { compareBytes, hex, text, utf8 } from '../../../kit/engine.ts';
import ShareWithoutRun from '../../../kit/ui/ShareWithoutRun.svelte';

const KEYS_MAX = 12;

let typed = $state('9 10 100 1 2 11');
let isPadded = $state(false);

const words = $derived(typed.split(/\s+/).filter(Boolean).slice(0, KEYS_MAX));
const longest = $derived(Math.max(0, ...words.map((word) => word.length)));
const keys = $derived(
  words.map((word) => utf8(isPadded ? word.padStart(longest, '0') : word)).sort(compareBytes),
);
</script>

<figure class="figure not-content" data-width="text">
  <header class="figure-head">
    <p class="figure-question">How does the engine sort these keys?</p>
  </header>
  <div class="body">
    <div class="controls">
      <label class="keys">
        Keys
        <input
          bind:value={typed}
          maxlength="80"
          autocomplete="off"
          autocapitalize="off"
          spellcheck="false"
        />
      </label>
      <label class="pad"><input type="checkbox" bind:checked={isPadded} /> pad with zeros</label>
    </div>
    <ol aria-label="Keys in byte order">
      {#each keys as key, i (i)}
        <li><b>{text(key)}</b> <span>{hex(key)}</span></li>
      {/each}
    </ol>
  </div>
  <ShareWithoutRun name="byte-order" />
  <figcaption class="figure-caption">
    Each key’s bytes appear below it in hexadecimal. The first byte that differs determines the
    order.
  </figcaption>
</figure>

<style>
.body {
  display: grid;
  gap: var(--space-3);
  padding: var(--space-3) var(--space-4);
}

.controls {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-6);
  align-items: end;
}

.keys {
  display: grid;
  flex: 1 1 14rem;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.keys input {
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--ground);
  border: 0;
  border-bottom: var(--stroke) solid var(--ink);
  border-radius: 0;
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

.pad {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--target);
}

ol {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  min-height: 3.5rem;
  margin: 0;
  padding: 0;
  list-style: none;
  font-family: var(--font-mono);
}

li {
  display: grid;
  padding: var(--space-1) var(--space-2);
  background: var(--band);
}

li span {
  font-size: var(--text-label);
  color: var(--ink-soft);
}
</style>
