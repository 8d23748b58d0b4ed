<script lang="ts">
// The legend for Ring: the shapes of messages.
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

<p class="ui-row ui-note">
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
  <span>bar in a server: its election timer</span>
</p>

<style>
p {
  --gap: 0 var(--space-3);
}

span {
  display: inline-flex;
  align-items: center;
  gap: 0.3em;
}
</style>
