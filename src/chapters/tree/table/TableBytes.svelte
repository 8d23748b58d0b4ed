<script lang="ts">
// The Bytes tab of the table lookup figure: the small table's file, in which the bytes that a lookup
// examines are marked.
import HexGrid from '../../../kit/draw/HexGrid.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import KeyForm from '../../../kit/ui/KeyForm.svelte';
import type { tableLookup } from './scenario.ts';
import { KEY_CHARACTERS_MAX, STOCK_SHAPE as shape } from './world.ts';

let { player }: { player: PlayerOf<typeof tableLookup> } = $props();

const { examined, isOpen, large } = $derived(player.state);
/** A lookup in a large table does not touch this file. */
const current = $derived(large ? undefined : examined);
</script>

<div class="ui-stack">
  <HexGrid
    bytes={shape.bytes}
    label="the table of {shape.blocks.length} blocks"
    spans={shape.spans}
    {current}
    selected={current ? current.offset + current.size - 1 : (shape.blocks[0]?.span.offset ?? 0)}
  />
  <KeyForm
    verb="Get"
    maxlength={KEY_CHARACTERS_MAX}
    placeholder="ray:manta"
    disabled={!isOpen}
    onkey={(key) => player.act({ do: 'get', key })}
  />
</div>
