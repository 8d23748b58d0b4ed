<script lang="ts">
// The workbench's key metrics, from the latest reading.

import { plural } from '../../kit/text/format.ts';
import type { Point } from './points.ts';
import type { Reading } from './protocol.ts';
import { shortBytes, shortCount } from './sizes.ts';

const { reading, point }: { reading: Reading; point: Point | undefined } = $props();

const NONE = '–';

type Fact = readonly [name: string, of: (reading: Reading, point: Point) => string];

const FACTS: readonly Fact[] = [
  ['writes per second', (_, { writesPerSecond }) => shortCount(writesPerSecond)],
  ['reads per second', (_, { readsPerSecond }) => shortCount(readsPerSecond)],
  ['write amplification', ({ properties }) => properties.writeAmplification.toFixed(2)],
  ['space amplification', ({ properties }) => properties.spaceAmplification.toFixed(2)],
  ['runs to check', ({ properties }) => String(properties.readAmplification)],
  ['cache hits', ({ properties: { blockCache } }) => share(blockCache.hits, blockCache.misses)],
  ['block cache', ({ properties: { blockCache } }) => shortBytes(blockCache.bytes)],
  ['flushes', ({ properties }) => shortCount(properties.flushes)],
  ['compactions', ({ properties }) => shortCount(properties.compactions)],
  ['moves', ({ properties }) => shortCount(properties.moves)],
  ['slowdowns', ({ properties }) => shortCount(properties.slowdowns)],
  ['stops', ({ properties }) => shortCount(properties.stops)],
  ['log syncs', ({ properties }) => shortCount(properties.logSyncs)],
  ['snapshots', ({ properties }) => String(properties.snapshots)],
  ['pinned by scans', ({ properties }) => `${plural(properties.pinnedRunSets, 'set')} of runs`],
  ['keys found', ({ found, missing }) => share(found, missing)],
  ['overdue', ({ behind }) => shortCount(behind)],
];

function share(part: number, rest: number): string {
  return part + rest === 0 ? NONE : `${Math.round((part / (part + rest)) * 100)} %`;
}
</script>

<dl class="ui-columns">
  {#each FACTS as [name, of] (name)}
    <div>
      <dt class="ui-note">{name}</dt>
      <dd class="ui-mono" data-fact={name}>{point ? of(reading, point) : NONE}</dd>
    </div>
  {/each}
</dl>
{#if reading.wrongAnswers > 0}
  <p class="ui-bad" role="alert">
    {plural(reading.wrongAnswers, 'incorrect response')}. This is a bug, so please report it.
  </p>
{/if}

<style>
dl {
  --column: 8.5rem;
  --gap: 0 var(--space-4);
}

div {
  padding-block: var(--space-1);
  border-top: 1px solid var(--line);
  white-space: nowrap;
}
</style>
