<script lang="ts">
// The writer of the index build figure: a client, and a cable that carries its new total to the row
// that it updates. The cable is dashed until the commit, and an abort breaks it.
import Laptop from '../../../kit/draw/Laptop.svelte';
import type { updateOf } from './build-lists.ts';
import { SHOP } from './build-world.ts';

/** `sent` is the fraction of the cable that the total has traveled. */
let { update, sent }: { update: ReturnType<typeof updateOf>; sent: number } = $props();

const status = $derived(sent < 1 ? 'pending' : update?.is);

const CONCEPTS = { pending: 'volatile', committed: 'version', aborted: 'lost' } as const;
const TONES = { pending: undefined, committed: 'success', aborted: 'trouble' } as const;
</script>

<div class="writer">
  <Laptop
    name="Writer"
    part="writer"
    call={update ? `order ${update.id}` : ''}
    stage={status ?? 'idle'}
    tone={status && TONES[status]}
  />
  {#if update && status}
    {const below = $derived(1 - (sent * (update.id - 0.5)) / SHOP.orders)}
    <div class="cable" data-update={status} style:--below={below}>
      <b class="shape ui-mono" data-concept={CONCEPTS[status]}>${update.total}</b>
    </div>
  {/if}
</div>

<style>
.writer {
  --machine-text: var(--text-min);
  display: grid;
  grid-template-rows: 3.1rem 1fr;
}

.cable {
  position: relative;
  margin: 0 50% calc(var(--below) * var(--list-height) + 4px) 0;
  border: dashed;
  border-width: 0 2px 2px 0;
}

/* The arrowhead, which becomes a cross after an abort. */
.cable::before {
  position: absolute;
  inset: auto auto -7px -4px;
  width: 12px;
  height: 12px;
  content: '';
  background: currentColor;
  clip-path: polygon(0 50%, 100% 0, 100% 100%);
}

[data-update='committed'] {
  border-style: solid;
}

[data-update='aborted'] {
  border-block-end-color: transparent;
  color: var(--wrong);
}

[data-update='aborted']::before {
  left: 0;
  content: '×';
  background: none;
  font: 700 1.75rem / 12px var(--font-ui);
  clip-path: none;
}

b {
  position: absolute;
  inset: 100% auto auto 100%;
  padding-inline: var(--space-1);
  line-height: 1.3;
  translate: -50% -45%;
}
</style>
