<script lang="ts">
// A thumbnail of the figure that a phase links to.
import { hex, utf8 } from '../../../kit/engine.ts';
import type { PieceId } from './pieces.ts';

let { piece, key }: { piece: PieceId; key: string } = $props();

const bytes = $derived(hex(utf8(key).subarray(0, 4)).match(/../g) ?? []);
/** The tower heights of a skip list. */
const TOWERS = [1, 3, 1, 2, 1, 4, 1];
const FIELDS = ['length', 'checksum', 'header', 'key', 'value'];
</script>

{#snippet disk(x: number, concept: string)}
  <rect class="shape" data-concept={concept} {x} y="14" width="22" height="20" />
{/snippet}

<svg viewBox="0 0 100 48" aria-hidden="true">
  {#if piece === 'bytes'}
    {#each bytes as byte, i (i)}
      <rect style:fill="var(--f-key)" x={4 + i * 24} y="13" width="20" height="22" />
      <text class="mono" x={14 + i * 24} y="28" text-anchor="middle">{byte}</text>
    {/each}
  {:else if piece === 'message'}
    <path class="line" d="M8 10H92M8 38H92M26 10L74 38" />
    <path class="solid" d="M50 17L57 28H43Z" />
  {:else if piece === 'log'}
    {#each FIELDS as field, i (field)}
      <rect style:fill="var(--f-{field})" x={4 + i * 18.4} y="15" width="18.4" height="18" />
    {/each}
    <path class="line" d="M4 15H96V33H4Z" />
  {:else if piece === 'sync'}
    <rect class="shape" data-concept="volatile" x="26" y="5" width="48" height="14" />
    <path class="line" d="M50 20V28M46 25L50 29L54 25" />
    <rect class="shape" data-concept="durable" x="26" y="30" width="48" height="14" />
  {:else if piece === 'majority'}
    {@render disk(10, 'durable')}
    {@render disk(39, 'durable')}
    {@render disk(68, 'volatile')}
  {:else if piece === 'memtable'}
    {#each TOWERS as height, i (i)}
      <rect
        class={i === 3 ? 'lit' : 'solid'}
        x={8 + i * 13}
        y={42 - height * 9}
        width="6"
        height={height * 9}
      />
    {/each}
    <path class="line" d="M4 42H96" />
  {:else if piece === 'done'}
    <path class="line" d="M38 44V6" />
    <path class="lit" d="M38 6H70L62 14L70 22H38Z" />
  {:else if piece === 'group'}
    {#each [0, 1, 2, 3, 4] as i (i)}
      <rect class={i === 2 ? 'lit' : 'solid'} x={8 + i * 17} y="8" width="12" height="10" />
    {/each}
    <path class="line" d="M6 23H94M50 23V30" />
    <rect class="shape" data-concept="durable" x="8" y="30" width="84" height="12" />
  {:else if piece === 'table'}
    {#each [0, 1, 2, 3] as i (i)}
      <rect class={i === 1 ? 'lit' : 'frame'} x="20" y={5 + i * 10} width="60" height="8" />
    {/each}
  {:else}
    {#each [0, 1, 2] as i (i)}
      <rect class={i === 1 ? 'lit' : 'solid'} x={14 + i * 26} y="6" width="20" height="8" />
    {/each}
    <path class="line" d="M50 18V27M46 24L50 28L54 24" />
    <rect class="solid" x="14" y="33" width="72" height="8" />
    <rect class="lit" x="42" y="33" width="10" height="8" />
  {/if}
</svg>

<style>
svg {
  width: 100%;
  max-width: 7.5rem;
  margin-inline: auto;
}

.line {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.2;
}

.solid {
  fill: var(--line-strong);
}

.lit {
  fill: var(--accent);
}

.frame {
  fill: none;
  stroke: var(--line-strong);
}
</style>
