<script lang="ts">
// The name of a server or client, drawn as in the other cluster figures: a server is a disc in its
// own color, with a crown while it leads and a dashed outline while it is down.
import { nodeName } from '../judge/explain/text.ts';
import { isLeader, type Servers } from './frames.ts';

interface Props {
  id: number;
  servers: Servers;
  /** Set to false where there is no room for a crown. */
  hasCrown?: boolean;
}
let { id, servers, hasCrown = true }: Props = $props();

const server = $derived(servers[id - 1]);
</script>

{#if server}
  <span
    class={['node', { leader: hasCrown && isLeader(servers, server), down: !server.isUp }]}
    data-node={id}
  >
    {nodeName(id)}
  </span>
{:else}
  <span class="client">{nodeName(id)}</span>
{/if}

<style>
.node {
  position: relative;
  flex: none;
  width: 1.6rem;
  height: 1.6rem;
  font-size: var(--text-min);
}

.leader::before {
  position: absolute;
  inset: -0.5rem 0.25rem auto;
  height: 0.55rem;
  content: '';
  background: var(--r-leader);
  clip-path: polygon(0 0, 26% 45%, 50% 0, 74% 45%, 100% 0, 100% 100%, 0 100%);
}

.down {
  background: var(--surface);
  border: 2px dashed var(--c-lost);
  color: var(--ink-soft);
}

.client {
  padding: 0.2rem 0.15rem;
  border: var(--stroke) solid var(--ink);
  font-family: var(--font-mono);
  font-size: var(--text-min);
  font-weight: 700;
  line-height: 1.2;
}
</style>
