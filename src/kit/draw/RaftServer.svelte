<script lang="ts">
// A Raft server, centered on a spot of its positioned parent: its role, election timer and faults.
// `--server-width` and `--server-height` set its size.
import type { Snippet } from 'svelte';
import type { HTMLAttributes } from 'svelte/elements';
import type { NodeView } from '../worlds/projections/cluster-node.ts';
import { faultText, isLearner, timerLeft } from './nodes.ts';
import Server from './Server.svelte';

interface Props extends HTMLAttributes<HTMLElement> {
  node: NodeView;
  /** In percent of the parent's width and height. */
  spot: readonly [x: number, y: number] | undefined;
  /** The current time, if the election timer is to be drawn. */
  nowTicks?: number;
  isCompact?: boolean;
  isSelected?: boolean;
  part?: string;
  children?: Snippet;
}
let {
  node,
  spot = [0, 0],
  nowTicks,
  isCompact = false,
  isSelected,
  part,
  children,
  ...attributes
}: Props = $props();
</script>

<div
  class="server"
  data-node={node.id}
  data-machine={node.machine}
  data-role={node.role}
  style:left="{spot[0]}%"
  style:top="{spot[1]}%"
  {...attributes}
>
  <Server
    node={node.id}
    warning={faultText(node)}
    isDown={node.machine === 'down'}
    isLeader={node.role === 'leader'}
    isCandidate={node.role.endsWith('candidate')}
    isLearner={isLearner(node)}
    timerLeft={nowTicks === undefined ? undefined : timerLeft(node, nowTicks)}
    {isCompact}
    {isSelected}
    {part}
  >
    <div class="status">{@render children?.()}</div>
  </Server>
</div>

<style>
.server {
  position: absolute;
  width: var(--server-width, 5.6em);
  height: var(--server-height, 4.2em);
  translate: -50% -50%;
  outline-offset: 5px;
}

[role='button'] {
  cursor: pointer;
}

.status {
  display: grid;
  place-content: center;
  height: 100%;
  text-align: center;
  white-space: nowrap;
}
</style>
