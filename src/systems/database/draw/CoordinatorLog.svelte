<script lang="ts">
// The inside of a coordinator: its role, and the newest entries of its Raft log. An entry is solid
// once this coordinator knows that it is committed.
import type { NodeView } from '../../raft/projection/node.ts';

interface Props {
  node: NodeView;
  /** If set, the election timer is drawn as it is at this time, in place of the log. */
  timerAtTicks: number | undefined;
}
let { node, timerAtTicks }: Props = $props();

const ENTRIES_SHOWN = 6;

const log = $derived(node.log);
const entries = $derived(log.entries.slice(-ENTRIES_SHOWN));
const role = $derived(node.machine === 'up' ? node.role.replace('pre-', '') : node.machine);
const timeLeft = $derived.by(() => {
  if (timerAtTicks === undefined || node.timer === undefined) return undefined;
  const { setAtTicks, endsAtTicks } = node.timer;
  return Math.max(0, (endsAtTicks - timerAtTicks) / (endsAtTicks - setAtTicks));
});
</script>

<div class="inside">
  <span data-role={role}>{timeLeft !== undefined && role === 'follower' ? 'no leader' : role}</span>
  {#if timeLeft === undefined}
    <div class="log">
      {#each entries as { index }, place (place)}
        <i class={{ committed: index <= log.commitIndex }}></i>
      {/each}
    </div>
  {:else}
    <div class="timer">
      <div class="ui-fill" style:transform="scaleX({timeLeft.toFixed(3)})"></div>
    </div>
  {/if}
</div>

<style>
.inside {
  display: grid;
  align-content: space-evenly;
  height: 100%;
  padding-inline: 0.45em;
  contain: strict;
  text-align: center;
}

[data-role='leader'] {
  font-weight: 700;
}

[data-role='candidate'] {
  font-weight: 700;
  color: var(--r-candidate);
}

.log {
  display: grid;
  grid-template-columns: repeat(6, 1fr);
  gap: 2px;
  height: 0.75em;
}

.timer {
  height: 0.75em;
  overflow: hidden;
  border: 1px solid var(--r-candidate);
  border-radius: 1em;
}

.timer div {
  background: var(--r-candidate);
  will-change: transform;
}

i {
  background: var(--f-value);
  border: 1px dashed var(--x-intent);
  border-radius: 2px;
}

.committed {
  background: var(--x-committed);
  border: 0;
}

[data-role='down'] + .log {
  opacity: 0.3;
}
</style>
