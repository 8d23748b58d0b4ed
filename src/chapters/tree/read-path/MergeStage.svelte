<script lang="ts">
// The stage of the merge figure: a table with a column per sorted run and a row per key. The
// cursors move down their columns, and the one with the smallest entry advances next.
import Sums from '../../../kit/ui/Sums.svelte';
import { type MergeState, runOf, verdictOn } from './merge-projection.ts';
import { MERGE_KEYS, RUNS, type Version } from './merge-world.ts';

let { now }: { now: MergeState } = $props();

const shown = $derived(new Map(now.shown.map(({ key, value }) => [key, value])));
const versionsOf = (run: number, key: string): readonly Version[] =>
  (RUNS[run]?.tables.flat() ?? []).filter((version) => version.key === key);
const rangeOf = (run: number, key: string) =>
  RUNS[run]?.ranges.find((range) => range.start <= key && key < range.end);
const isAt = (run: number, { sequence }: Version) => now.cursors[run]?.sequence === sequence;
const isCurrent = ({ sequence }: Version) => now.current?.sequence === sequence;
const wasPassed = ({ sequence }: Version) => now.passed.includes(sequence);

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

<table class="ui-table">
  <caption class="sr-only">
    Versions of each key by run, newest run first, and the result of the scan
  </caption>
  <thead>
    <tr>
      <th scope="col">key</th>
      {#each RUNS as run, index (run.name)}
        <th scope="col" class:first={now.current && runOf(now.current) === index}>
          {run.name.replace('memtable', 'mem\u00ADtable')}
        </th>
      {/each}
      <th scope="col">result</th>
    </tr>
  </thead>
  <tbody class="ui-mono">
    {#each MERGE_KEYS as key (key)}
      <tr>
        <th scope="row">{key}</th>
        {#each RUNS as run, index (run.name)}
          <td data-range={rangeOf(index, key) ? '' : undefined}>
            {#each versionsOf(index, key) as version (version.sequence)}
              <span
                class="version"
                class:cursor={isAt(index, version)}
                class:current={isCurrent(version)}
                class:tombstone={version.value === null}
                class:skipped={wasPassed(version) && verdictOn(version, now.snapshot) !== 'shown'}
                class:invisible={version.sequence > now.snapshot}
                data-part={isAt(index, version)
                  ? `cursor ${isCurrent(version) ? 'current' : ''}`
                  : undefined}
                title={describe(version)}
              >
                <span class="sr-only">
                  {describe(version)}{isAt(index, version) ? ', a cursor is here' : ''}
                </span><span aria-hidden="true">#{version.sequence}</span>
              </span>
            {/each}
            {#if rangeOf(index, key)?.start === key}<span class="version">
                #{rangeOf(index, key)?.sequence}<span class="sr-only">{' deletes'}</span>
              </span>{/if}
          </td>
        {/each}
        <td class="out" data-part={shown.has(key) ? 'result' : undefined}>{outcome(key)}</td>
      </tr>
    {/each}
  </tbody>
</table>
<p class="ui-note">
  Outlined: a cursor. Filled: the next entry. Struck through: skipped. Rounded top: a tombstone.
  Hatched: a range delete. Dotted: newer than the snapshot.
</p>
<Sums
  sums={{
    seeks: now.seeks,
    steps: now.steps,
    'blocks read': now.reads,
    returned: now.shown.length,
  }}
/>

<style>
table {
  margin-bottom: var(--space-2);
  table-layout: fixed;
}

td {
  height: 2.3rem;
}

.first {
  color: var(--c-current);
  text-decoration: underline;
}

.out {
  border-inline-start: 2px solid var(--line-strong);
  font-weight: 600;
}

td[data-range] {
  background: repeating-linear-gradient(-45deg, var(--line-strong) 0 1px, transparent 1px 6px);
}

.version {
  display: inline-block;
  padding-inline: 0.15em;
  background: var(--surface);
  border: 2px solid transparent;
}

.tombstone {
  background: var(--ink);
  border-radius: 0.7em 0.7em 0 0;
  color: var(--surface);
}

.invisible {
  border: 2px dotted var(--line-strong);
}

.skipped:not(.current) {
  text-decoration: line-through;
}

.cursor {
  border: 2px solid var(--c-current);
}

.current {
  background: var(--c-current);
  color: var(--on-solid);
}

@container figure (width < 40rem) {
  th,
  td {
    padding-inline: 2px;
    font-size: var(--text-min);
  }

  th:first-child {
    width: 3.6rem;
  }
}
</style>
