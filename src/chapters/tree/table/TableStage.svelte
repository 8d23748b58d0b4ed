<script lang="ts">
// The Bytes tab of the table lookup figure: a byte map and a tree of one file. Pointing at either
// highlights the matching part of the other, and a lookup highlights both.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import ByteMap from './ByteMap.svelte';
import { docOf } from './doc-of.ts';
import { NOT_OPEN } from './projection.ts';
import type { tableLookup } from './scenario.ts';
import Tree from './Tree.svelte';
import { KEY_CHARACTERS_MAX, STOCK_SHAPE as shape } from './world.ts';

let { player }: { player: PlayerOf<typeof tableLookup> } = $props();

const NARROW_PX = 560;
const DIRECTORY = ['filter', 'index', 'properties'];

let widthPx = $state(1000);
let lit: string | undefined = $state();

/** This tab always draws the small table, which a lookup in a large one does not touch. */
const moment = $derived(
  player.state.large ? { ...NOT_OPEN, openBytes: player.state.openBytes } : player.state,
);
const current = $derived(
  moment.current === 'directory' ? DIRECTORY : moment.current ? [moment.current] : [],
);
const read = $derived(
  moment.seen
    .filter(({ order }) => order === 'read')
    .flatMap(({ id }) => (id === 'directory' ? DIRECTORY : [id])),
);

const TINTS = ['key', 'value', 'length', 'sequence', 'type', 'checksum', 'header'] as const;
</script>

<div class="ui-stack" bind:clientWidth={widthPx}>
  <div class="ui-columns" style:--column="25rem">
    <ByteMap bind:lit {current} {read} />
    <Tree bind:lit {current} now={moment} isNarrow={widthPx < NARROW_PX} />
  </div>
  <p class="ui-note" role="note">
    {#if lit}<b>{docOf(shape, lit).name}</b>: {docOf(shape, lit).doc}{:else}Point at a byte to see
      what it is:{#each TINTS as tint (tint)}{' '}<span class="field" data-field={tint}>
          {tint}
        </span>{/each}{/if}
  </p>
  <Sums
    sums={{
      'lookup key': moment.key ?? 'nothing yet',
      'read to open': `${moment.openBytes} B`,
      'read for this lookup': `${moment.readBytes} of ${shape.bytes.length} B`,
      result: moment.answer ? (moment.answer.value ?? 'not in this table') : '…',
    }}
  />
  <KeyForm
    verb="Get"
    maxlength={KEY_CHARACTERS_MAX}
    placeholder="ray:manta"
    disabled={!player.state.isOpen}
    onkey={(key) => player.act({ do: 'get', key })}
  />
</div>
