<script lang="ts">
// A client of a Raft cluster, centered on a spot of its positioned parent, with its latest call.
import type { OperationView } from '../worlds/projections/cluster-clients.ts';
import Laptop from './Laptop.svelte';
import { operationText } from './log-matrix.ts';
import { nameOf } from './nodes.ts';

interface Props {
  id: number;
  operations: readonly OperationView[];
  /** In percent of the parent's width and height. */
  spot: readonly [x: number, y: number];
  part?: string;
}
let { id, operations, spot, part = `node-${id}` }: Props = $props();

const STAGES = { open: 'waiting', ok: 'done', failed: 'failed', unknown: 'gave up' } as const;
const TONES = { open: undefined, ok: 'success', failed: 'trouble', unknown: 'trouble' } as const;

const latest = $derived(operations.findLast(({ client }) => client === id));
const isRead = $derived(latest?.call === 'get' && latest.outcome === 'ok');
const call = $derived(latest?.call === 'put' ? operationText(latest) : (latest?.call ?? ''));
</script>

<div class="place" style:left="{spot[0]}%" style:top="{spot[1]}%">
  <Laptop
    name={nameOf(id)}
    {call}
    stage={isRead ? `→ ${latest?.result ?? 'none'}` : latest ? STAGES[latest.outcome] : 'idle'}
    tone={latest && TONES[latest.outcome]}
    {part}
  />
</div>

<style>
.place {
  position: absolute;
  width: var(--client-width, 5.6em);
  height: 4.2em;
  translate: -50% -50%;
}
</style>
