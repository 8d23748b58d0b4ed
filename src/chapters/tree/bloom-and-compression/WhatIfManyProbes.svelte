<script lang="ts">
// The start of a filter, and the bits that missing keys find in the whole of it.

import Medium from '../../../kit/draw/Medium.svelte';
import { grouped, plural } from '../../../kit/text/format.ts';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import { BITS_PER_KEY, QUERIES, RUNS } from './what-if.ts';

const best = RUNS.reduce((a, b) => (b.passed < a.passed ? b : a));

function describe({ probes, passed, setPercent }: (typeof RUNS)[number]): Position {
  const rate = `${Number(((100 * passed) / QUERIES).toPrecision(2))}%`;
  const only = (isScarce: boolean) => (isScarce ? 'only ' : '');
  const chances = `${only(probes < best.probes)}${plural(probes, 'chance')}`;
  const zeros = `${only(probes > best.probes)}${100 - setPercent}%`;
  const isGood = passed === best.passed || (passed > 2 * best.passed ? false : undefined);
  return {
    stop: probes,
    answer: `Missing keys get ${chances} to find a 0, and ${zeros} of the bits are 0, so ${rate} of lookups waste a read.`,
    outcomes: { 'Bits set': outcome(`${setPercent}%`), 'False positives': outcome(rate, isGood) },
  };
}
</script>

{#snippet bits(digits: string)}
  <p class="bits ui-mono">
    {#each digits as bit, index (index)}<span data-bit={bit}>{bit}</span>{/each}
  </p>
{/snippet}

<WhatIf
  question="What if each key had 16 probes?"
  opensOn={4}
  control="Probes per key"
  origin="the engine, with its number of probes edited"
  chapter="tree/bloom-and-compression"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ probes, passed, firstBits, onesBeforeZero })}
    <div class="ui-stack">
      <Medium
        kind="memory"
        name="Filter"
        note="first {firstBits.length} bits; {BITS_PER_KEY} bits of space per key"
      >
        {@render bits(firstBits)}
      </Medium>
      <div>
        <b>{grouped(QUERIES - passed)}</b> of {grouped(QUERIES)} missing keys probe until a 0:
        {@render bits(`${'1'.repeat(onesBeforeZero)}0`)}
      </div>
      <div class="ui-bad">
        <b>{grouped(passed)}</b> find only 1s, and are false positives: {@render bits(
          '1'.repeat(probes),
        )}
      </div>
    </div>
  {/snippet}
</WhatIf>

<style>
.bits {
  display: grid;
  grid-template-columns: repeat(24, minmax(0, 1fr));
  gap: 1px;
  margin-block-start: 2px;
  text-align: center;
}

/* A key's probes are round, unlike the cells of the filter. */
.ui-stack > div > p > [data-bit] {
  border-radius: 1rem;
}

[data-bit='0'] {
  background: var(--band);
}

[data-bit='1'] {
  background: var(--c-durable);
  color: var(--on-solid);
}
</style>
