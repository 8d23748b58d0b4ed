<script lang="ts">
// The stage of the merge figure: a table with a column per sorted run and a row per key. The
// cursors move down their columns, and the one with the smallest entry advances next.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { runOf, verdictOn } from './merge-projection.ts';
import type { mergeScan } from './merge-scenario.ts';
import { MERGE_KEYS, NEWEST, RUNS, type Version } from './merge-world.ts';

let { player }: { player: PlayerOf<typeof mergeScan> } = $props();

const uid = $props.id();
const now = $derived(player.state);
const event = $derived(player.entry?.event);
const movedRun = $derived(event?.type === 'race.cursor' ? event.run : undefined);
const backward = $derived(now.direction === 'backward');
const shown = $derived(new Map(now.shown.map(({ key, value }) => [key, value])));
const versionsOf = (run: number, key: string): readonly Version[] =>
  (RUNS[run]?.tables.flat() ?? []).filter((version) => version.key === key);
const rangeOf = (run: number, key: string) =>
  RUNS[run]?.ranges.find((range) => range.start <= key && key < range.end);
const isAt = (run: number, { sequence }: Version) => now.cursors[run]?.sequence === sequence;
const isCurrent = ({ sequence }: Version) => now.current?.sequence === sequence;
const wasPassed = ({ sequence }: Version) => now.passed.includes(sequence);

/** Reruns the scan at a different snapshot. */
function rescan(snapshot: number): void {
  const { history } = player.run;
  player.replace({ ...history, actions: [{ do: 'scan', snapshot, backward }] }, 'another snapshot');
  player.seek(player.length);
}

function outcome(key: string): string {
  if (shown.has(key)) return shown.get(key) ?? '';
  const last = RUNS.flatMap((_, run) => versionsOf(run, key)).filter(wasPassed);
  return last.length > 0 && now.current?.key !== key ? '–' : '';
}

const describe = (version: Version) => {
  const what = version.value === null ? 'deleted' : `= ${version.value}`;
  const verdict = wasPassed(version) ? `, ${verdictOn(version, now.snapshot)}` : '';
  return `${version.key} ${what}, sequence number ${version.sequence}${verdict}`;
};
</script>

<div class="knobs">
  <label for="{uid}-snapshot">As of <b>#{now.snapshot}</b></label>
  <input
    id="{uid}-snapshot"
    type="range"
    min="0"
    max={NEWEST}
    step="1"
    value={now.snapshot}
    onkeydown={(event) => event.stopPropagation()}
    oninput={({ currentTarget }) => rescan(Number(currentTarget.value))}
  />
  <span class="as-of">
    {now.snapshot === NEWEST
      ? 'all entries are visible'
      : `entries after #${now.snapshot} are invisible`}
  </span>
</div>

<table>
  <caption class="sr-only">
    Versions of each key by run, newest run first, and the result of the scan
  </caption>
  <thead>
    <tr>
      <th scope="col">key</th>
      {#each RUNS as run, index (run.name)}
        <th
          scope="col"
          data-first={now.current && runOf(now.current) === index ? '' : undefined}
          data-moved={movedRun === index ? '' : undefined}
        >
          {run.name.replace('memtable', 'mem\u00ADtable')}
        </th>
      {/each}
      <th scope="col" class="out">result</th>
    </tr>
  </thead>
  <tbody>
    {#each MERGE_KEYS as key (key)}
      <tr data-here={now.current?.key === key ? '' : undefined}>
        <th scope="row">{key}</th>
        {#each RUNS as run, index (run.name)}
          <td data-range={rangeOf(index, key) ? '' : undefined}>
            {#each versionsOf(index, key) as version (version.sequence)}
              <span
                class="version"
                data-cursor={isAt(index, version) ? '' : undefined}
                data-current={isCurrent(version) ? '' : undefined}
                data-stone={version.value === null ? '' : undefined}
                data-verdict={wasPassed(version) ? verdictOn(version, now.snapshot) : undefined}
                data-new={version.sequence > now.snapshot ? '' : undefined}
                title={describe(version)}
              >
                <span class="sr-only">
                  {describe(version)}{isAt(index, version) ? ', a cursor is here' : ''}
                </span><span aria-hidden="true">#{version.sequence}</span>
              </span>
            {/each}
            {#if rangeOf(index, key)?.start === key}<span class="range">
                #{rangeOf(index, key)?.sequence}<span class="word">{' deletes'}</span>
              </span>{/if}
          </td>
        {/each}
        <td class="out">{outcome(key)}</td>
      </tr>
    {/each}
  </tbody>
</table>
<p class="note">
  Outlined: a cursor. Highlighted: the next entry. Struck through: hidden. Rounded top: a tombstone.
  Hatched: a range delete.
  {#if now.snapshot < NEWEST}Dotted: newer than the snapshot.{/if}
</p>
<dl class="sums">
  <div>
    <dt>seeks</dt>
    <dd>{now.seeks}</dd>
  </div>
  <div>
    <dt>steps</dt>
    <dd>{now.steps}</dd>
  </div>
  <div>
    <dt>blocks read</dt>
    <dd>{now.reads}</dd>
  </div>
  <div>
    <dt>returned</dt>
    <dd>{now.shown.length}</dd>
  </div>
</dl>

<style>
.knobs {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-4);
  align-items: center;
  margin-bottom: var(--space-3);
  font-size: var(--text-label);
}

.knobs b {
  display: inline-block;
  min-width: 2.2em;
  font-family: var(--font-mono);
}

input {
  width: 14rem;
  height: var(--target);
  accent-color: var(--c-current);
}

.as-of,
.note {
  color: var(--ink-soft);
}

table {
  width: 100%;
  margin: 0;
  table-layout: fixed;
  border-collapse: collapse;
  font-size: var(--text-label);
}

th,
td {
  height: 2.3rem;
  padding: 0 var(--space-1);
  border: 0;
  border-block-end: 1px solid var(--line);
  text-align: start;
  vertical-align: middle;
}

thead th {
  border-block-end: 2px solid var(--line-strong);
  font-weight: 600;
  color: var(--ink-soft);
}

thead th[data-first] {
  color: var(--c-current);
  text-decoration: underline;
  text-underline-offset: 0.3em;
}

thead .out {
  font-family: inherit;
}

tbody th {
  font-family: var(--font-mono);
  font-weight: 600;
}

tr[data-here] {
  background: var(--band);
}

.out {
  padding-inline-start: var(--space-3);
  border-inline-start: 2px solid var(--line-strong);
  font-family: var(--font-mono);
  font-weight: 600;
}

td[data-range] {
  background: repeating-linear-gradient(-45deg, var(--line-strong) 0 1px, transparent 1px 6px);
}

.range {
  padding-inline: 0.2em;
  background: var(--surface);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  color: var(--ink-soft);
}

.version {
  display: inline-block;
  min-width: 2rem;
  padding: 0.1em 0.3em;
  background: var(--surface);
  border: 2px solid transparent;
  font-family: var(--font-mono);
  line-height: 1.35;
  text-align: center;
}

.version[data-stone] {
  background: var(--ink);
  border-radius: 0.7em 0.7em 0 0;
  color: var(--surface);
}

.version[data-new] {
  border: 2px dotted var(--line-strong);
}

.version[data-verdict]:not([data-verdict='shown'], [data-current]) {
  text-decoration: line-through;
}

.version[data-verdict='shown'] {
  font-weight: 700;
}

.version[data-cursor] {
  border: 2px solid var(--c-current);
}

.version[data-current] {
  background: var(--c-current);
  font-weight: 700;
  color: var(--on-solid);
}

.note {
  margin: var(--space-3) 0 0;
  font-size: var(--text-min);
}

@container figure (width < 40rem) {
  table {
    font-size: var(--text-min);
  }

  th,
  td {
    padding-inline: 1px;
  }

  th:first-child {
    width: 3.6rem;
  }

  thead th {
    line-height: 1.25;
  }

  .word {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }

  .version {
    min-width: 0;
    padding-inline: 0.1em;
  }

  .out {
    padding-inline-start: 3px;
  }
}
</style>
