<script lang="ts">
// The servers that hold a write at one moment of a what-if figure.
import Server from '../../../kit/draw/Server.svelte';
import ServerRow from '../../../kit/draw/ServerRow.svelte';
import { serverName } from '../../../kit/what-if/cluster.ts';
import type { RUNS } from './what-if.ts';

interface Props {
  label: string;
  servers: (typeof RUNS)[number]['after'];
  write: string;
  concept?: 'committed' | 'durable';
}
let { label, servers, write, concept = 'committed' }: Props = $props();
</script>

<div style:--tone="var(--ink-soft)">
  <p>{label}</p>
  <ServerRow {label}>
    {#each servers as { id, hasWrite, ...status } (id)}
      <Server node={0} name={serverName(id)} isCompact {...status}>
        {#if hasWrite}
          <p class="shape" data-concept={status.isDown ? 'aborted' : concept}>{write}</p>
        {:else if status.isLeader}<b class="ui-bad">no {write}</b>{/if}
      </Server>
    {/each}
  </ServerRow>
</div>
