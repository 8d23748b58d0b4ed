<script lang="ts">
// The three servers, with the requests that each received for the statement. A press crashes or
// restarts a server.
import { type LabAction, SERVERS } from '../actions.ts';
import { counted } from '../counted.ts';
import type { LabState } from '../state.ts';

interface Props {
  lab: LabState;
  requests: readonly number[];
  onact: (action: LabAction) => void;
}
let { lab, requests, onact }: Props = $props();
</script>

<div class="servers">
  {#each SERVERS as server (server)}
    {@const isDown = lab.down === server}
    {@const count = requests[server - 1] ?? 0}
    <div class="server" class:down={isDown} class:contacted={count > 0} data-server={server}>
      <b>Server {server}</b>
      <span class="role" class:leader={lab.leader === server}>
        {isDown ? 'crashed' : lab.leader === server ? 'leader' : 'follower'}
      </span>
      <span>{counted(count, 'request')}</span>
      <button
        class="action"
        type="button"
        aria-label="{isDown ? 'Restart' : 'Crash'} server {server}"
        data-kind={isDown ? undefined : 'fault'}
        disabled={!isDown && lab.down !== undefined}
        title={isDown || lab.down === undefined ? undefined : `Restart server ${lab.down} first.`}
        onclick={() => onact({ do: isDown ? 'restart' : 'crash', server })}
      >
        {isDown ? 'Restart' : 'Crash'}
      </button>
    </div>
  {/each}
</div>

<style>
.servers {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--space-2);
}

.server {
  display: grid;
  padding: var(--space-1);
  background: var(--band);
  border: var(--stroke) solid var(--line);
  border-radius: var(--radius);
  font-variant-numeric: tabular-nums;
  text-align: center;
}

.contacted {
  border-color: var(--c-current);
}

.down {
  background: none;
  border: var(--stroke) dashed var(--wrong);
}

.down b {
  text-decoration: line-through;
}

.role {
  color: var(--ink-soft);
}

.role.leader {
  color: var(--ink);
  font-weight: 600;
}

.down .role {
  color: var(--wrong);
  font-weight: 700;
}

.action {
  justify-content: center;
  margin-block-start: var(--space-1);
  padding-inline: var(--space-3) var(--space-1);
  font-size: var(--text-label);
}
</style>
