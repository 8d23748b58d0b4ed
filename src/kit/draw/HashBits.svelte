<script lang="ts">
// Shows a key's hash in binary, highlighting the bits that select the bucket.
import { bitsOf, bitText, type HashLook } from '../worlds/projections/hash.ts';

interface Props {
  look: HashLook | undefined;
  buckets: number;
}
let { look, buckets }: Props = $props();

const bits = $derived(bitsOf(buckets));
const text = $derived(look === undefined ? '' : bitText(look.hash, 32));
/** The bits in groups of eight. Only the lowest bits select the bucket. */
const groups = $derived(
  look === undefined
    ? []
    : [0, 8, 16, 24].map((from) =>
        [...text.slice(from, from + 8)].map((bit, index) => ({
          bit,
          counts: from + index >= 32 - bits,
        })),
      ),
);
</script>

<p class="hash">
  {#if look}
    <span><span class="field" data-field="key">{look.key}</span> hashes to</span>
    <span class="bits" role="img" aria-label="32 bits that end in {bitText(look.hash, bits)}">
      {#each groups as group, index (index)}<span class="group">
          {#each group as { bit, counts }, at (at)}<span data-counts={counts ? '' : undefined}>
              {bit}
            </span>{/each}
        </span>{/each}
    </span>
    <span>bucket <b>{look.bucket}</b> of {buckets}</span>
  {:else}
    <span class="quiet">
      {buckets} buckets: the last {bits} bits of a key’s hash will choose one.
    </span>
  {/if}
</p>

<style>
.hash {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  align-items: baseline;
  min-height: 1.5rem;
  margin: 0;
  font-size: var(--text-label);
}

.quiet {
  color: var(--ink-soft);
}

.bits {
  display: inline-flex;
  gap: 0.4em;
  font-family: var(--font-mono);
  color: var(--ink-soft);
}

[data-counts] {
  background: var(--accent-wash);
  box-shadow: 0 2px 0 var(--c-current);
  font-weight: 700;
  color: var(--ink);
}

b {
  font-family: var(--font-mono);
}

@container figure (width < 34rem) {
  .hash {
    min-height: 4.25rem;
    align-content: start;
  }

  .bits {
    width: 100%;
  }
}
</style>
