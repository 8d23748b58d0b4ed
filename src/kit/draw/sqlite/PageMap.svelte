<script lang="ts">
// A database that stores pages: its client, the pages in its memory, and its files. A page flies in
// from the place that it was copied from.
import { type Snippet, untrack } from 'svelte';
import type { AnyPlayer } from '../../play/player.svelte.ts';
import { Travel } from '../lsm/travel.ts';
import Medium from '../Medium.svelte';

interface Props {
  player: AnyPlayer;
  client: Snippet;
  memory: Snippet;
  memoryNote: string;
  disk: Snippet;
  diskNote: string;
  isOff?: boolean;
}
let { player, client, memory, memoryNote, disk, diskNote, isOff = false }: Props = $props();

let root: HTMLElement;
const travel = new Travel();
$effect(() => {
  void player.state;
  travel.update(
    root,
    untrack(() => player.t < 1),
  );
});
</script>

<div class="pages ui-stack" bind:this={root}>
  <p data-part="client"><b>Client</b>{@render client()}</p>
  <Medium kind="memory" note={memoryNote} {isOff} children={memory} />
  <Medium kind="disk" note={diskNote} children={disk} />
</div>

<style>
.pages {
  --gap: 5px;
  --card-text: var(--text-label);
  /* The height beyond that of the smallest window, which the drawing may use. */
  --spare: clamp(0rem, var(--stage-room, 0rem) - 21.5rem, 8rem);
  position: relative;
}

p {
  display: flex;
  gap: 0.4em;
  padding-inline: var(--space-2);
  background: var(--band);
  border-radius: 6px;
  font-size: var(--text-label);
  line-height: 1.6rem;
  white-space: nowrap;
}

.pages > :global(.medium.medium) {
  padding: 2px 6px 6px;
  white-space: nowrap;
}

.pages > :global(.medium.medium > p) {
  margin-bottom: 2px;
}

.pages :global(.entry.entry) {
  flex: 1;
  width: auto;
}
</style>
