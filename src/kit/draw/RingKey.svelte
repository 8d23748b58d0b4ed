<script lang="ts">
// The legend for Ring: message shapes and server symbols.
import '../styles/cluster.css';
import { MESSAGE_SHAPES } from './nodes.ts';

type Kind = keyof typeof MESSAGE_SHAPES;
const WORDS: Readonly<Partial<Record<Kind, string>>> = {
  election: 'vote',
  entries: 'entries',
  heartbeat: 'heartbeat',
  snapshot: 'snapshot',
  client: 'client',
};

let { kinds = ['election', 'entries', 'heartbeat', 'client'] }: { kinds?: readonly Kind[] } =
  $props();
</script>

<p class="key">
  {#each kinds as kind (kind)}
    <span>
      <svg
        class="message"
        data-kind={kind}
        viewBox="-9 -9 18 18"
        width="18"
        height="18"
        aria-hidden="true"
      >
        <path class="mark" d={MESSAGE_SHAPES[kind]} />
      </svg>{WORDS[kind]}
    </span>
  {/each}
  <span>
    <svg class="message" data-reply viewBox="-9 -9 18 18" width="18" height="18" aria-hidden="true">
      <path class="mark" d={MESSAGE_SHAPES.entries} />
    </svg>hollow: a response
  </span>
  <span>
    <svg class="server" viewBox="-9 -9 18 18" width="18" height="18" aria-hidden="true">
      <circle class="track" r="7" /><path d="M0-7A7 7 0 1 1-7 0" />
    </svg>arc: election timeout
  </span>
  <span>
    <svg class="server" viewBox="-9 -9 18 18" width="18" height="18" aria-hidden="true">
      <circle r="7.5" /><text y="4">A</text>
    </svg>its vote
  </span>
</p>

<style>
.key {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

span {
  display: inline-flex;
  align-items: center;
  gap: 0.3em;
}

.server :is(circle, path) {
  fill: none;
  stroke: var(--ink-soft);
  stroke-width: 2;
}

.server .track {
  stroke: var(--line);
}

.server text {
  font-family: var(--font-mono);
  font-size: 11px;
  font-weight: 700;
  text-anchor: middle;
}
</style>
