<script lang="ts">
// A figure that sorts the reader's keys in byte order, as the engine does.

import Cells from '../../../kit/draw/Cells.svelte';
import { compareBytes, hex, text, utf8 } from '../../../kit/engine.ts';
import ShareWithoutRun from '../../../kit/ui/ShareWithoutRun.svelte';
import TextField from '../../../kit/ui/TextField.svelte';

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
  <div class="figure-stage ui-stack" style:--stage-height="8rem">
    <div class="ui-row">
      <TextField label="Keys" bind:value={typed} maxlength={80} characters={26} />
      <label class="ui-field">
        <input type="checkbox" bind:checked={isPadded} /> pad with zeros
      </label>
    </div>
    <Cells
      label="Keys in byte order"
      cells={keys.map((key, i) => ({ key: `${i}`, label: text(key), detail: hex(key) }))}
    />
  </div>
  <ShareWithoutRun name="byte-order" />
  <figcaption class="figure-caption">
    Each key’s bytes appear below it in hexadecimal. The first byte that differs determines the
    order.
  </figcaption>
</figure>
