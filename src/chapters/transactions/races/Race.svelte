<script lang="ts">
// Figure: two clients, the program that both run, and the committed rows.
import Laptop from '../../../kit/draw/Laptop.svelte';
import Table from '../../../kit/draw/Table.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Statement from '../../../kit/worlds/sql/Statement.svelte';
import { AMOUNTS, NAMES, PROGRAMS, programOf, type RaceId } from './programs.ts';
import { type RaceView, TABLES } from './run.ts';
import {
  begin,
  duplicateRace,
  isCorrect,
  isOver,
  lostUpdateRace,
  step,
  TOTAL,
} from './scenario.ts';

let { race, question }: { race: RaceId; question: string } = $props();

const isDuplicate = $derived(race === 'duplicate');
const TONES: Record<string, 'success' | 'trouble'> = {
  committed: 'success',
  'rolled back': 'trouble',
};

function rowText(row: RaceView['rows'][number], { repair }: RaceView): string {
  const shown = Object.entries(row).filter(
    ([name]) => name !== 'version' || repair === 'Version column',
  );
  return shown.map(([name, value]) => `${name}: ${value}`).join(', ');
}
</script>

<Figure scenario={isDuplicate ? duplicateRace : lostUpdateRace} {question}>
  {#snippet stage(player)}
    {@const view = player.state}
    {@const { lines, schema } = programOf(race, view.repair)}
    {@const holder = NAMES[view.clients.findIndex(({ hasLock }) => hasLock)]}
    <div class="ui-stack ui-narrow">
      <div class="pair">
        {#each view.clients as { status }, client (client)}
          {@const isStopped = !isOver(view) && status !== 'ready' && status !== 'running'}
          <div class="machine">
            <Laptop
              name={NAMES[client]!}
              call={isDuplicate ? 'sign up' : `add ${AMOUNTS[client]}`}
              stage={status}
              tone={TONES[status]}
            />
            <button
              class="action"
              type="button"
              aria-disabled={isStopped}
              onclick={() => isStopped || player.act(step(client))}
            >
              Advance {NAMES[client]}
            </button>
          </div>
        {/each}
      </div>
      <ol data-part="program">
        {#each [...lines.map(({ sql }) => sql), 'COMMIT'] as sql, line (sql)}
          <li class="pair">
            <div class="sql"><Statement text={sql} /></div>
            {#each view.clients as { phrases, position, status }, client (client)}
              {@const isNext = position === line && status !== 'waiting'}
              <p data-part="{NAMES[client]}-{line}" class:ui-note={isNext}>
                {#if isNext || phrases[line]}<span class="sr-only">{NAMES[client]}:</span>{/if}
                {isNext ? '▴ next' : phrases[line]}
              </p>
            {/each}
          </li>
        {/each}
      </ol>
      <Table
        name={TABLES[race]}
        note="committed rows{schema.includes('UNIQUE') ? ', UNIQUE (name)' : ''}"
        part="table"
      >
        <div class="rows ui-spread">
          <div class={[isOver(view) && (isCorrect(race, view) ? 'ui-good' : 'ui-bad')]}>
            {#each view.rows as row (row['id'])}
              <p class="ui-mono"><b>{rowText(row, view)}</b></p>
            {:else}
              <p class="ui-note">no rows</p>
            {/each}
          </div>
          {#if holder && !isDuplicate}<p class="ui-note">locked by {holder}</p>{/if}
          {#if isOver(view)}<p class="ui-note">expected {isDuplicate ? '1 row' : TOTAL}</p>{/if}
        </div>
      </Table>
    </div>
  {/snippet}
  {#snippet controls(player)}
    <SelectField
      label="Repair"
      options={Object.keys(PROGRAMS[race])}
      value={player.state.repair}
      onchoose={(repair) => player.actInstead([begin(repair)])}
    />
  {/snippet}
</Figure>

<style>
.pair {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  column-gap: var(--space-3);
}

.machine {
  display: grid;
  grid-template: 4rem auto / minmax(0, 10rem);
  gap: var(--space-2);
  justify-content: center;
}

button.action {
  justify-content: center;
  padding: 0;
}

/* The height of the longest program. */
ol {
  min-height: 15rem;
}

.sql {
  grid-column: 1 / -1;
}

li p {
  height: 1.25rem;
  margin: 5px;
  font-size: var(--text-label);
  line-height: 1.25rem;
  text-align: center;
  white-space: nowrap;
}

.rows {
  height: 2.75rem;
  align-content: center;
  padding-inline: var(--space-1);
  line-height: 1.4;
}

@container figure (width >= 40rem) {
  .machine {
    grid-template: 4rem / 9rem 8rem;
    align-items: center;
  }

  ol {
    min-height: 14rem;
  }
}
</style>
