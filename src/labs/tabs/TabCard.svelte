<script lang="ts">
// One tab's server: its Raft role, and the progress of its replica.

import Server from '../../kit/draw/Server.svelte';
import { grouped } from '../../kit/text/format.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import type { TabView } from './protocol.ts';
import { isSilent } from './situation.ts';
import { isServer } from './slots.ts';

interface Props {
  slot: number;
  isThis: boolean;
  /** Whether a tab holds this slot. */
  isHere: boolean;
  /** Whether the next tab will get this slot. */
  isNext: boolean;
  /** The tab's latest status. */
  view: TabView | undefined;
  /** The newest version on any replica. */
  newest: number;
}
let { slot, isThis, isHere, isNext, view, newest }: Props = $props();

const isFrozen = $derived(isHere && view !== undefined && isSilent(view));
const leads = $derived(isHere && !isFrozen && view?.raft?.role === 'leader');

const role = $derived.by(() => {
  if (!isHere) return 'no tab';
  if (view === undefined) return 'starting';
  if (isFrozen) return 'frozen or overloaded';
  if (!isServer(slot)) return 'standby';
  return view.raft ? `${view.raft.role}, term ${view.raft.term}` : 'starting';
});
const copy = $derived.by(() => {
  if (!isHere) return isNext ? 'the next tab goes here' : '';
  if (!isServer(slot)) return 'takes over when a tab closes';
  if (view === undefined || view.copy === 'none') return 'no replica yet';
  if (view.copy === 'is made') return 'copying data';
  const behind = newest - view.version;
  return `replica at version ${grouped(view.version)}${behind > 0 ? `, ${behind} behind` : ''}`;
});
</script>

<li data-here={isHere} data-role={leads ? 'leader' : undefined}>
  <Server node={slot} name="Tab {letterOf(slot)}" isDown={!isHere} isLeader={leads}>
    <p><strong>{role}</strong><br /><span class="ui-note">{copy}</span></p>
  </Server>
  <b class="ui-note">{isThis ? 'this one' : ''}</b>
</li>

<style>
li {
  display: grid;
  grid-template: 1fr 1lh / minmax(0, 1fr);
  text-align: center;
}

p {
  box-sizing: content-box;
  min-height: 3lh;
  padding: var(--space-1);
  line-height: 1.4;
}
</style>
