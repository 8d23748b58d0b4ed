<script lang="ts">
// A memtable at the moment when a key arrives, above the table that its flush finally produces.

import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { outcome, type Position } from '../../../kit/what-if/position.ts';
import WhatIf from '../../../kit/what-if/WhatIf.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import { KEYS, NEW_KEY, RUNS } from './what-if.ts';

const ALL_KEYS = [...KEYS, NEW_KEY].sort();
const fate = (isKept: boolean, place = '') =>
  outcome(`${NEW_KEY} ${isKept ? `kept${place}` : 'lost'}`, isKept);

function describe({ copied, table, isKeptIfFrozen }: (typeof RUNS)[number]): Position {
  const isKept = table.includes(NEW_KEY);
  return {
    stop: copied,
    answer: isKept
      ? `The flush has yet to pass the place of the new key, so ${NEW_KEY} reaches the table.`
      : `The flush has passed the place of the new key, so ${NEW_KEY} is discarded with the memtable and its log.`,
    outcomes: { Writable: fate(isKept), 'Read-only': fate(isKeptIfFrozen, ', in a new memtable') },
  };
}
</script>

<WhatIf
  question="What if the memtable stayed writable?"
  control="Keys already flushed"
  opensOn={2}
  origin="a naive flush and the engine’s flush"
  chapter="tree/memtable"
  runs={RUNS}
  {describe}
>
  {#snippet drawing({ copied, table })}
    {const passed = $derived(ALL_KEYS.indexOf(KEYS[copied - 1] ?? '') + 1)}
    <div class="ui-stack">
      <Medium kind="memory" name="Memtable" note="when {NEW_KEY} arrives">
        <div class="ui-equal">
          {#each ALL_KEYS as key, sequence (key)}
            <div class={{ arrival: key === NEW_KEY }}>
              <Card
                entry={{
                  key,
                  sequence,
                  value: key === NEW_KEY ? 'new' : sequence < passed ? 'flushed' : 'waiting',
                }}
              />
            </div>
          {/each}
        </div>
        <b class="flush" style:width="{(100 * passed) / ALL_KEYS.length}%">flush</b>
      </Medium>
      <Table name="Table" note="when the flush ends">
        <div class="ui-equal written">
          {#each ALL_KEYS as key, sequence (key)}
            {#if table.includes(key)}<Card entry={{ key, sequence, value: 'saved' }} />{:else}<b
                class="hole ui-center ui-bad"
              >
                no {key}
              </b>{/if}
          {/each}
        </div>
      </Table>
    </div>
  {/snippet}
</WhatIf>

<style>
.ui-equal {
  gap: var(--space-1);
}

.written {
  padding-inline: var(--space-1);
}

.arrival {
  outline: 3px solid var(--highlight);
}

.hole {
  border: 2px dotted;
}

.flush {
  display: block;
  padding-inline-end: 0.75rem;
  margin-block: 5px -4px;
  background: var(--ink-soft);
  clip-path: polygon(0 0, calc(100% - 8px) 0, 100% 50%, calc(100% - 8px) 100%, 0 100%);
  text-align: end;
  color: var(--on-solid);
}
</style>
