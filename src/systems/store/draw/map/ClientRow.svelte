<script lang="ts">
// The client of the store's drawing: its current request, and the response so far.
import type { Entry, LsmState } from '../../lsm/state.ts';
import { short } from '../../lsm/words.ts';
import Card from './Card.svelte';

let { now }: { now: LsmState } = $props();

const [request, entries, response] = $derived(exchangeOf(now));

function exchangeOf(state: LsmState): [request: string, readonly Entry[], response: string] {
  const { request, write, returned, lost, phase, isSyncing } = state;
  if (phase !== 'running') return ['cannot reach the store', [], ''];
  if (write) {
    const acknowledged = isSyncing ? 'acknowledged' : 'acknowledged, no sync';
    const verb = write.value === null ? 'delete' : 'put';
    return [verb, [write], write.isAcknowledged ? acknowledged : 'waiting…'];
  }
  if (request?.do === 'scan') return ['scan', returned, ''];
  if (request?.do === 'get') {
    const get = `get ${short(request.key)}`;
    return returned[0]?.value === null ? [get, [], 'not found'] : [get, returned, ''];
  }
  if (lost.length === 0) return [request?.do === 'restart' ? 'lost no writes' : 'is idle', [], ''];
  const { length } = lost.filter(({ isAcknowledged }) => isAcknowledged);
  const records = lost.map((write): Entry => ({ ...write, record: 'lost' }));
  const pending = length > 0 ? `${length} acknowledged` : 'before acknowledgment';
  return ['lost', records, length < lost.length ? pending : 'after acknowledgment'];
}
</script>

<p data-part="client">
  <b>Client</b>
  <span>{request}</span>
  {#each entries as entry (entry.sequence)}
    <Card {entry} kind="client" part="{now.write ? 'client' : 'result'}-{entry.sequence}" />
  {/each}
  <b class={{ 'ui-good': now.write?.isAcknowledged, 'ui-bad': now.lost.length > 0 }}>{response}</b>
</p>

<style>
p {
  display: flex;
  gap: 0.3rem;
  align-items: center;
  height: calc(var(--card-height) + var(--gutter));
  padding-inline: var(--space-2);
  background: var(--band);
  border-radius: 6px;
  font-size: var(--text-label);
  white-space: nowrap;
}
</style>
