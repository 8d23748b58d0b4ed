<script lang="ts">
// The three servers, with the requests that each received for the statement. A press crashes or
// restarts a server.
import Server from '../../../kit/draw/Server.svelte';
import { counted } from '../../../kit/text/format.ts';
import { type LabAction, SERVERS } from '../actions.ts';
import type { LabState } from '../state.ts';

interface Props {
  lab: LabState;
  requests: readonly number[];
  onact: (action: LabAction) => void;
}
let { lab, requests, onact }: Props = $props();
</script>

<div class="ui-columns" style:--column="5rem" style:--gap="var(--space-2)" data-part="servers">
  {#each SERVERS as server (server)}
    {const isDown = $derived(lab.down === server)}
    {const isLeader = $derived(lab.leader === server)}
    <Server node={server} name="Server {server}" {isDown} {isLeader} isCompact>
      <div class="contents">
        <b>{isDown ? 'crashed' : isLeader ? 'leader' : 'follower'}</b>
        {counted(requests[server - 1] ?? 0, 'request')}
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
    </Server>
  {/each}
</div>

<style>
/* This leaves room for the leader's crown. */
.ui-columns {
  padding-block-start: var(--space-4);
}

.contents {
  display: grid;
  gap: 2px;
  padding: var(--space-1);
  text-align: center;
  white-space: nowrap;
}

.action {
  justify-content: center;
  padding-inline: var(--space-3) var(--space-1);
  font-size: var(--text-label);
}
</style>
