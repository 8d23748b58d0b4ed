<script lang="ts">
// A figure that sorts the reader's keys in byte order, as the engine does.

import Cells from '../../../kit/draw/Cells.svelte';
import { compareBytes, text, utf8 } from '../../../kit/engine.ts';
import ShareWithoutRun from '../../../kit/ui/ShareWithoutRun.svelte';
import TextField from '../../../kit/ui/TextField.svelte';

const KEYS_MAX = 12;

let typed = $state('9 10 100 1 2 11');

const words = $derived(typed.split(/\s+/).filter(Boolean).slice(0, KEYS_MAX));
const longest = $derived(Math.max(0, ...words.map((word) => word.length)));
const padded = $derived(words.map((word) => word.padStart(longest, '0')));
const spacedHex = (key: Uint8Array) => key.toHex().replace(/..\B/g, '$& ');
</script>

{#snippet sorted(label: string, names: readonly string[])}
  {const keys = $derived(names.map((name) => utf8(name)).sort(compareBytes))}
  <b>{label}</b>
  <Cells
    {label}
    cells={keys.map((key, i) => ({ key: `${i}`, label: text(key), detail: spacedHex(key) }))}
  />
{/snippet}

<figure class="figure not-content" data-width="text">
  <header class="figure-head">
    <p class="figure-question">How does the engine sort these keys?</p>
  </header>
  <div class="figure-stage ui-stack" style:--stage-height="8rem">
    <TextField label="Keys" bind:value={typed} maxlength={80} characters={26} />
    {@render sorted('In byte order', words)}
    {@render sorted('In byte order, with leading zeros', padded)}
  </div>
  <ShareWithoutRun name="byte-order" />
  <figcaption class="figure-caption">
    Each key is shown with its bytes, in hexadecimal. The first byte that differs decides.
  </figcaption>
</figure>

<style>
figure :global(li b) {
  min-width: 3ch;
  font-size: var(--text-h3);
  text-align: center;
}
</style>
