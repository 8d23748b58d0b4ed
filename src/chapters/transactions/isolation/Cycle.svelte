<script lang="ts">
// The dependency cycle that proves an anomaly: a ring of transactions, each with the reason that it
// must precede the next.
import type { Anomaly } from '../../../kit/engine.ts';
import { capitalize } from '../../../kit/text/format.ts';

let { cycle }: { cycle: Anomaly['cycle'] } = $props();

function reasonOf({ kind, to, version }: Anomaly['cycle'][number]): string {
  const next = capitalize(to.client);
  if (kind === 'rw') return `did not see ${next}’s write of “${version?.key}”`;
  return `wrote “${version?.key}”, and ${next} ${kind === 'wr' ? 'read' : 'overwrote'} it`;
}
</script>

<ol aria-label="Dependency cycle">
  {#each cycle as edge (edge.from.id)}
    <li><b>{capitalize(edge.from.client)}</b> {reasonOf(edge)}</li>
  {/each}
</ol>

<style>
ol {
  position: relative;
  font-size: var(--text-label);
  line-height: 1.2;
}

ol::before {
  position: absolute;
  inset: 0 auto -0.25rem 0;
  width: calc(2rem + 1px);
  content: '';
  border: 2px solid var(--c-corrupt);
  border-radius: 0.5rem;
}

li {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  min-height: var(--edge-height, 0);
  padding: 0.5rem 0 0 0.75rem;
}

b {
  position: relative;
  flex: 0 0 2.5rem;
  background: var(--surface);
  border: var(--stroke) solid var(--ink);
  text-align: center;
}

/* The arrowhead. */
b::before {
  position: absolute;
  inset: -0.5rem 33% 100%;
  content: '';
  background: var(--c-corrupt);
  clip-path: polygon(0 0, 100% 0, 50% 100%);
}
</style>
