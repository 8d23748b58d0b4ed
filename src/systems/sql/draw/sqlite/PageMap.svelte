<script lang="ts" generics="S">
// A database that stores pages: its client, the pages in its memory, and its files. A page travels
// from the place that it was copied from.
import type { Snippet } from 'svelte';
import Medium from '../../../../kit/draw/Medium.svelte';
import { type Trip, travel } from '../../../../kit/draw/travel.svelte.ts';
import Unsynced from '../../../../kit/draw/Unsynced.svelte';
import type { Between } from '../../../../kit/play/run-player.svelte.ts';

interface Props {
  player: { readonly state: S; readonly leg: Pick<Between<S>, 'before' | 'progress'> | undefined };
  /** Returns the pages that were copied between two states. */
  copiesBetween: (before: S, after: S) => readonly Trip[];
  client: Snippet;
  memory: Snippet;
  memoryNote: string;
  /** The pages that the files have received, but no sync has stored. */
  unsynced?: Snippet;
  disk: Snippet;
  diskNote: string;
  isOff?: boolean;
}
let {
  player,
  copiesBetween,
  client,
  memory,
  memoryNote,
  unsynced,
  disk,
  diskNote,
  isOff = false,
}: Props = $props();

const before = $derived(player.leg?.before);
</script>

<div
  class="pages ui-stack"
  {@attach before && travel(() => player.leg?.progress, copiesBetween(before, player.state))}
>
  <p data-part="client"><b>Client</b>{@render client()}</p>
  <Medium kind="memory" note={memoryNote} {isOff} children={memory} />
  {#if unsynced}<Unsynced children={unsynced} />{/if}
  <Medium kind="disk" note={diskNote} children={disk} />
</div>

<style>
.pages {
  --gap: 5px;
  --unsynced-wrap: normal;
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

.pages :global(.log-tape.log-tape) {
  padding-block: 1px;
}

.pages > :global(.unsynced.unsynced) {
  padding-block: 1px;
  margin-bottom: calc(-1 * var(--gap));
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
