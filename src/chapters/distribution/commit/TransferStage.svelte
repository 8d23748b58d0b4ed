<script lang="ts">
// The stage of the transfer figure: controls for which node crashes after which message, the
// balances on each storage server, the log, and the total that a second client reads at the end.
import { letterOf, nameOf } from '../../../kit/draw/nodes.ts';
import { scriptOf } from '../../../kit/play/history.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import type { DatabaseScenario } from '../../../kit/worlds/database/scenario.ts';
import Bank from './Bank.svelte';
import LogTape from './LogTape.svelte';
import {
  countedIn,
  killed,
  killIn,
  MOMENTS,
  type Moment,
  transferIn,
  VICTIMS,
  whenCounted,
} from './transfer.ts';

let { player }: { player: PlayerOf<DatabaseScenario> } = $props();

const uid = $props.id();

const now = $derived(player.state);
const kill = $derived(killIn(player.run.history.actions));
const moment = $derived(MOMENTS[kill.moment] as Moment);
const counted = $derived(countedIn(now));
const version = $derived(transferIn(now));

function change(changed: Partial<typeof kill>): void {
  const { victim, moment } = { ...kill, ...changed };
  const actions = killed(victim, MOMENTS[moment] as Moment);
  const name = `${letterOf(victim)} after ${moment + 1}`;
  player.replace({ ...scriptOf(player.scenario), actions }, name);
  player.seek(whenCounted(player.entries));
}
</script>

<div class="kill">
  <label for="{uid}-victim">Kill</label>
  <select
    id="{uid}-victim"
    value={kill.victim}
    onchange={({ currentTarget }) => change({ victim: Number(currentTarget.value) })}
  >
    {#each VICTIMS as node (node)}<option value={node}>{nameOf(node)}</option>{/each}
  </select>
  <label for="{uid}-moment">after message</label>
  <input
    id="{uid}-moment"
    type="range"
    min="0"
    max={MOMENTS.length - 1}
    value={kill.moment}
    aria-valuetext="{kill.moment + 1} of {MOMENTS.length}: {letterOf(
      moment.node,
    )} sends {moment.names.join(', ')}"
    onkeydown={(event) => event.stopPropagation()}
    oninput={({ currentTarget }) => change({ moment: Number(currentTarget.value) })}
  />
  <output for="{uid}-moment">
    {kill.moment + 1} of {MOMENTS.length}: {letterOf(moment.node)} sends
    <code>{moment.names.join(', ')}</code>
  </output>
</div>

<Bank state={now} />

<LogTape state={now} />

<p class="counted">
  The transfer is {version === undefined ? 'not in the log' : `version ${version} of the log`}.
  {#if counted !== undefined}Total afterward: <b>{counted}</b>{/if}
</p>

<style>
.kill {
  display: grid;
  grid-template-columns: auto auto auto minmax(8rem, 1fr);
  gap: 0 var(--space-3);
  align-items: center;
}

select {
  min-height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  color: var(--ink);
}

input {
  width: 100%;
  min-height: var(--target);
  accent-color: var(--accent);
}

output {
  grid-column: 1 / -1;
  min-height: 1.5rem;
  font-size: var(--text-ui);
  color: var(--ink-soft);
}

code {
  font-family: var(--font-mono);
  font-size: 0.9em;
  color: var(--ink);
}

.counted {
  min-height: 1.8rem;
  margin: var(--space-3) 0 0;
}

.counted b {
  font-size: 1.25rem;
}

@container figure (width < 40rem) {
  .kill {
    grid-template-columns: auto minmax(0, 1fr);
  }
}
</style>
