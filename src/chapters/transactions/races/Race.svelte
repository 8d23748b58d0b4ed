<script lang="ts">
// Figure: a table, two laptops, the values that travel between them, and the program that both run.
// A press on a laptop runs its next statement. The laptops share one tab stop.
import Laptop from '../../../kit/draw/Laptop.svelte';
import { rove } from '../../../kit/draw/roving.ts';
import Table from '../../../kit/draw/Table.svelte';
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Statement from '../../../systems/sql/draw/Statement.svelte';
import { AMOUNTS, NAMES, PROGRAMS, programOf, type RaceId, TOTAL } from './programs.ts';
import { isCorrect, isOver, TABLES } from './run.ts';
import { begin, duplicateRace, lostUpdateRace, step } from './scenario.ts';
import { ARRIVAL, tilesAt } from './tiles.ts';

let { race, question }: { race: RaceId; question: string } = $props();

// svelte-ignore state_referenced_locally (a figure keeps its race)
const isDuplicate = race === 'duplicate';
const player = new Player(isDuplicate ? duplicateRace : lostUpdateRace);

const { before, progress } = $derived(player.leg ?? { before: player.state, progress: 1 });
/** The labels change when the values arrive, and the lock changes halfway. */
const view = $derived(progress < ARRIVAL ? before : player.state);
const { lines, schema } = $derived(programOf(race, view.repair));
const constraint = $derived(schema.includes('UNIQUE') ? 'UNIQUE (name)' : '');
/** A new row's lock matters only if its name is unique. */
const holder = $derived(
  (progress < ARRIVAL / 2 ? before : player.state).clients.findIndex(
    ({ hasLock, write }) => hasLock && (!isDuplicate || (constraint && typeof write === 'object')),
  ),
);
const lock = $derived(
  NAMES[holder] && `${isDuplicate ? 'name' : 'row'} locked by ${NAMES[holder]}`,
);

/** The screen shows the outcome of the latest statement, and the keyboard names the next. */
function screenOf(client: number) {
  const { status, position, phrases, write } = view.clients[client]!;
  const latest = phrases.at(-1) ?? (isDuplicate ? 'signs up' : `adds ${AMOUNTS[client]}`);
  const end = latest.endsWith('violation') ? 'ROLLBACK' : 'COMMIT';
  const next = position > lines.length ? '' : `: ${lines[position]?.sql.split(' ')[0] ?? end}`;
  const isStuck = status === 'waiting' || write === 'rejected';
  return {
    name: `Advance ${NAMES[client]}${next}`,
    stage: `${NAMES[client]} ${next ? latest.replace(/\d.* = | at version.*|unique /, '') : status}`,
    tone: status === 'committed' ? 'success' : isStuck ? 'trouble' : undefined,
  } as const;
}

function advance(client: number): void {
  const reason = player.buttons[client + 1]?.unavailable;
  if (reason) player.notify(reason);
  else player.act(step(client));
}
</script>

<Figure {player} {question} actions={({ buttons }) => buttons.slice(0, 1)}>
  {#snippet stage()}
    <div class="scene">
      <div class={['store', { lock }]}>
        <Table name={TABLES[race]} note={lock ?? constraint} part="table">
          {#if isOver(view) && !isCorrect(race, view)}
            <b class="ui-bad">should be {isDuplicate ? '1 row' : TOTAL}</b>
          {:else}<b>{isDuplicate ? (view.rows[0] ? 'name' : 'no rows') : 'credit'}</b>{/if}
        </Table>
      </div>
      {#each NAMES as name, client (name)}
        {const { read, write } = $derived(view.clients[client]!)}
        <button
          class="ui-pressable"
          type="button"
          tabindex={client === 0 ? 0 : -1}
          onkeydown={(event) => rove(event, event.currentTarget.parentElement!, 'row')}
          onclick={() => advance(client)}
        >
          <Laptop call="" {...screenOf(client)} />
          {#if read && !isDuplicate}
            <b class="sum ui-equal">
              <span>+ {AMOUNTS[client]} =</span>
              <span>{typeof write === 'object' ? write['credit'] : ''}</span>
            </b>
          {/if}
        </button>
      {/each}
      {#each tilesAt(race, before, player.state, progress) as tile (tile.id)}
        {#if tile.opacity !== 0}
          <div
            class="tile shape ui-center"
            data-concept={tile.concept}
            style="left: {tile.x}%; --y: {tile.y}; opacity: {tile.opacity ?? 1}"
          >
            <p class="ui-label">{tile.label}</p>
            <b class="ui-mono">{tile.text}</b>
            <span>{tile.note}</span>
          </div>
        {/if}
      {/each}
    </div>
    <ol class="ui-stack" data-part="program">
      {#each [...lines.map(({ sql }) => sql), 'COMMIT'] as text, line (line)}
        <li data-part="line-{line}"><Statement {text} /></li>
      {/each}
    </ol>
  {/snippet}
  {#snippet controls()}
    <SelectField
      label="Repair"
      options={Object.keys(PROGRAMS[race])}
      value={player.state.repair}
      onchoose={(repair) => player.actInstead([begin(repair)])}
    />
  {/snippet}
</Figure>

<style>
.scene {
  --trip: calc(6.25rem + var(--stage-spare) / 2);
  position: relative;
  display: grid;
  grid-template: calc(var(--trip) + 2.25rem) 5.25rem / 1fr 1fr;
  gap: 0 4%;
  container-type: inline-size;
}

.store {
  grid-column: 1 / -1;
  align-self: start;
  margin-inline: 8%;
}

.store b {
  display: block;
  height: 3.625rem;
  font-size: var(--text-label);
  line-height: 1;
  text-align: center;
}

.lock {
  box-shadow: 0 5px 0 var(--ink);
}

button {
  position: relative;
}

button :global(.screen) {
  padding-block-start: 2.625rem;
  margin-inline: 1.5%;
}

button :global(.keyboard) {
  font-weight: 600;
  line-height: 1.25rem;
  color: var(--accent);
}

.sum {
  position: absolute;
  inset: 0.375rem 8% auto 36%;
  font-size: clamp(var(--text-label), 3.8cqw, 1.25rem);
  line-height: 2.25rem;
}

.tile {
  position: absolute;
  top: calc(2.625rem + var(--y) * var(--trip));
  width: 14%;
  height: 2.25rem;
  translate: -50%;
  border-radius: var(--radius);
  font: var(--text-min) / 1 var(--font-ui);
  text-align: center;
  pointer-events: none;
}

.tile[data-concept='lost'] {
  --tone: var(--wrong);
  --surface: var(--c-corrupt-wash);
  color: var(--wrong);
}

.tile b {
  font-size: clamp(0.875rem, 4.2cqw, 1.25rem);
}

.tile p {
  inset: -1.125rem -1rem auto;
  color: var(--tone);
}

/* Reserves the height of the longest program. */
ol {
  --gap: 3px;
  --text-ui: var(--text-label);
  align-content: start;
  min-height: 8.5rem;
  margin-block-start: var(--space-3);
}

@container figure (width >= 40rem) {
  ol {
    min-height: 6.625rem;
  }

  li :global(.text) {
    white-space: normal;
  }
}
</style>
