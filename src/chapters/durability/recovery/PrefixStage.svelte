<script lang="ts">
// The drawing of the crash figure, with two rows of writes: what the client had been told when
// the power failed, and what recovery found. Before a power cut, the lower row previews a cut at
// the cursor.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import { operationsText } from './actions.ts';
import { type CrashPlayer, cutCursorOf } from './commands.ts';
import {
  crashAt,
  outcomeOf,
  rangesAfter,
  rangesBefore,
  verdictOf,
  type WriteRange,
} from './outcome.ts';
import { livingWrites } from './projection.ts';
import { crashAnywhere } from './scenario.ts';

let { player }: { player: CrashPlayer } = $props();

/** The label of each kind of range, and a shorter one for a narrow range. */
const LABELS: Record<WriteRange['kind'], readonly [string, string]> = {
  guaranteed: ['acknowledged as durable', 'durable'],
  synced: ['synced', 'synced'],
  volatile: ['not synced', 'at risk'],
  table: ['in a table on disk', 'table'],
  log: ['replayed from the log', 'log'],
  lost: ['lost', 'lost'],
};
const WIDE_COLUMNS = 5;
const COLUMNS_MIN = 8;

const cutCursor = $derived(cutCursorOf(player));
const at = $derived(Math.min(player.cursor, cutCursor));
const before = $derived(player.stateAt(at));
const outcome = $derived(
  at === cutCursor ? outcomeOf(player.run, cutCursor, before) : crashAt(player.run, at, before),
);
const verdict = $derived(verdictOf(outcome, before));
const ranges = $derived(rangesBefore(outcome, before));
const durable = $derived(ranges.findLast(({ kind }) => kind !== 'volatile')?.to ?? 0);
const writes = $derived(livingWrites(before));
const columns = $derived(Math.max(player.stateAt(player.length).store.writes.length, COLUMNS_MIN));

const { phase, memtable, files } = $derived(player.state.store);
/** The outcome is hidden until the reader does something, and while a recovery is playing. */
const isUntouched = $derived(
  player.run.history.actions === crashAnywhere.script && at === player.posterCursor,
);
const isKnown = $derived(
  !isUntouched && (player.cursor <= cutCursor || phase === 'running' || phase === 'refused'),
);
const isPreview = $derived(player.cursor <= cutCursor && !isUntouched);
const isOff = $derived(player.cursor > cutCursor && files.power === 'off');
const replayed = $derived(
  player.cursor > cutCursor ? Math.max(0, ...memtable.map(({ sequence }) => sequence)) : 0,
);
const recovered = $derived(
  isKnown
    ? (outcome.survived ?? 0)
    : writes.findLastIndex(({ lastSequence }) => lastSequence > 0 && lastSequence <= replayed) + 1,
);
</script>

{#snippet brackets(labeled: readonly WriteRange[])}
  <div class="row brackets">
    {#each labeled as { from, to, kind } (kind)}
      <span
        data-kind={kind}
        data-concept={kind === 'volatile' || kind === 'lost' ? kind : 'durable'}
        style:grid-column="{from + 1} / {to + 1}"
      >
        {kind === 'volatile' && writes[from]?.stage !== 'acknowledged'
          ? 'pending'
          : LABELS[kind][to - from >= WIDE_COLUMNS ? 0 : 1]}
      </span>
    {/each}
  </div>
{/snippet}

{#snippet cells(count: number, conceptOf: (index: number) => string)}
  <ol class="row">
    {#each writes.slice(0, count) as { id, operations }, index (id)}
      <li>
        <div class="shape ui-cell" data-concept={conceptOf(index)}>
          <b>{id + 1}</b>
          {#each operations as operation, line (line)}<span>
              {operationsText([operation])}
            </span>{/each}
        </div>
      </li>
    {/each}
  </ol>
{/snippet}

<div class="ui-stack stage" style:--columns={columns}>
  <Log name="Writes" part="before">
    <div>
      {@render cells(writes.length, (index) => (index < durable ? 'durable' : 'volatile'))}
      {@render brackets(ranges)}
    </div>
  </Log>
  <Medium
    kind={isOff ? 'memory' : 'disk'}
    name={isOff ? 'Memory' : 'Recovered'}
    note={isPreview ? 'if the power fails here' : 'from the disk'}
    part="after"
    {isOff}
  >
    <div class="after">
      {@render cells(
        isKnown && outcome.survived !== undefined ? writes.length : recovered,
        (index) => (index < recovered ? 'durable' : 'lost'),
      )}
      {@render brackets(isKnown ? rangesAfter(outcome, before) : [])}
    </div>
  </Medium>
  <p class="verdict" data-verdict={isKnown ? verdict.verdict : 'open'} role="status">
    <span>
      {#if !isKnown}Which writes will recovery find?
      {:else}{isPreview ? 'After a cut here: ' : ''}<Prose text={verdict.message} />{/if}
    </span>
  </p>
</div>

<style>
.stage {
  --write: 4rem;
}

/* The offsets align the two rows, whose frames differ. */
.stage :global(.log) {
  grid-template-columns: 3rem minmax(0, 1fr);
  padding-inline-end: calc(var(--space-2) + var(--stroke));
}

.after {
  margin-inline-start: calc(3rem + 4px - var(--stroke));
}

.row {
  display: grid;
  grid-template: var(--write) / repeat(var(--columns), minmax(0, 1fr));
  column-gap: 3px;
}

.ui-cell {
  min-width: 0;
  height: 100%;
  overflow: hidden;
}

b {
  font-size: 1.125rem;
}

.brackets {
  --write: 1.5rem;
  margin-top: 3px;
  font-size: var(--text-label);
  font-weight: 600;
}

.brackets > span {
  display: flex;
  justify-content: center;
  border-block-start: 3px solid var(--tone);
  white-space: nowrap;
}

.verdict {
  padding-block: 0;
  border: 0;
}

@container figure (width < 48rem) {
  .ui-cell span {
    font: var(--text-min) / 1.2 var(--font-ui);
  }

  .verdict {
    min-height: 2lh;
  }
}

@container figure (width < 40rem) {
  .stage {
    --write: 2.75rem;
  }

  .ui-cell span {
    display: none;
  }

  .brackets,
  .verdict {
    font-size: var(--text-min);
  }
}
</style>
