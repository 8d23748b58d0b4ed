<script lang="ts">
// Figure: two clients, the program that both run, and the committed rows.
import Laptop from '../../../kit/draw/Laptop.svelte';
import Statement from '../../../kit/draw/sql/Statement.svelte';
import Table from '../../../kit/draw/Table.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import { AMOUNTS, NAMES, PROGRAMS, programOf, type RaceId } from './programs.ts';
import { type RaceView, TABLES } from './run.ts';
import { begin, duplicateRace, isCorrect, isOver, lostUpdateRace, TOTAL } from './scenario.ts';

let { race, question }: { race: RaceId; question: string } = $props();

const isDuplicate = $derived(race === 'duplicate');
const TONES: Record<string, 'success' | 'trouble'> = {
  committed: 'success',
  'rolled back': 'trouble',
};

function rowText({ id, name, credit, version }: RaceView['rows'][number], repair: string): string {
  if (isDuplicate) return `user ${id}: ${name}`;
  return `credit: ${credit}${repair === 'Version column' ? `\nversion: ${version}` : ''}`;
}

/** While the reader advances the requests by hand, the suggested press continues the run. */
function actions({ buttons, run, state }: PlayerOf<typeof duplicateRace>) {
  if (run.history.actions.at(-1)?.do !== 'step' || isOver(state)) return buttons;
  return buttons.map((button) => ({ ...button, isSuggested: button.action.do === 'step' }));
}

function noteOf(view: RaceView): string {
  if (isOver(view) && !isCorrect(race, view)) return `(expected ${isDuplicate ? '1 row' : TOTAL})`;
  return programOf(race, view.repair).schema.includes('UNIQUE') ? 'UNIQUE (name)' : '(committed)';
}
</script>

{#snippet laptop({ clients }: RaceView, client: 0 | 1)}
  {const { status, hasLock } = $derived(clients[client]!)}
  {const showsLock = $derived(
    hasLock && (!isDuplicate || clients[1 - client]!.status === 'waiting'),
  )}
  {const call = $derived(isDuplicate ? 'sign up' : `add ${AMOUNTS[client]}`)}
  <Laptop
    name={NAMES[client]}
    {call}
    stage={showsLock ? 'has the lock' : status}
    tone={TONES[status]}
  />
{/snippet}

<Figure scenario={isDuplicate ? duplicateRace : lostUpdateRace} {question} {actions}>
  {#snippet stage({ state: view })}
    {const statements = $derived([
      ...programOf(race, view.repair).lines.map(({ sql }) => sql),
      'COMMIT',
    ])}
    {const tone = $derived(isOver(view) && (isCorrect(race, view) ? 'ui-good' : 'ui-bad'))}
    <div class="machines">
      {@render laptop(view, 0)}
      <Table name={TABLES[race]} note={noteOf(view)} part="table">
        <p class={['rows ui-center', tone]}>
          {view.rows.map((row) => rowText(row, view.repair)).join('\n') || 'none committed'}
        </p>
      </Table>
      {@render laptop(view, 1)}
    </div>
    <ol data-part="program">
      {#each statements as sql, line (sql)}
        <li>
          <Statement text={sql} />
          <div class="results">
            {#each view.clients as { phrases, position, status }, client (client)}
              {const showsRead = $derived(line === 0 && phrases[0])}
              {const isNext = $derived(position === line && status !== 'waiting' && !showsRead)}
              {const phrase = $derived(isNext ? 'runs this next ▴' : phrases[line])}
              <p data-part="{NAMES[client]}-{line}" class={{ 'ui-soft': isNext }}>
                {#if phrase}<b>{NAMES[client]}</b> {phrase}{/if}
              </p>
            {/each}
          </div>
        </li>
      {/each}
    </ol>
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
.machines {
  display: grid;
  grid-template-columns: 1fr minmax(10.75rem, 1.5fr) 1fr;
  gap: 2%;
  margin-block-end: var(--space-3);
}

.rows {
  height: 2.75rem;
  font: 700 1.125rem / 1.2 var(--font-mono);
  white-space: pre-line;
}

/* The height of the longest program. */
ol {
  min-height: 14.25rem;
}

.results {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
  min-height: 1.25rem;
  margin-block: 5px;
  font-size: clamp(var(--text-min), 3.2cqw, var(--text-ui));
  line-height: 1.25rem;
}

.results p {
  padding-inline: 2px;
}

.results p:first-child {
  flex: none;
  max-width: 50%;
}

.results p:last-child {
  text-align: end;
}
</style>
