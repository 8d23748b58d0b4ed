<script lang="ts">
// Figure: the engine's `readVarint` runs next to a port in another language.
import Cells from '../../../kit/draw/Cells.svelte';
import Figure from '../../../kit/ui/Figure.svelte';
import LanguageRow from './LanguageRow.svelte';
import Listings from './Listings.svelte';
import { chosenPort } from './language.svelte.ts';
import { ENGINE, PORTS } from './ports.ts';
import { bytesOf, linesAround, readingVarint, shareOf } from './scenario.ts';

const cellsOf = (hex: string) =>
  [...bytesOf(hex)].map((byte, at) => ({
    key: `byte-${at}`,
    label: byte.toString(2).padStart(8, '0'),
    detail: `+${shareOf(byte, at)}`,
  }));
</script>

<Figure scenario={readingVarint} question="How does the engine decode an integer?" source={false}>
  {#snippet stage({ state })}
    <Cells label="Input bytes" cells={cellsOf(state.hex)} />
    <Listings
      engine={ENGINE}
      port={chosenPort(PORTS)}
      current={linesAround(state.line ?? 0)}
      input={state.hex}
      result={state.result}
    />
  {/snippet}
  {#snippet controls()}<LanguageRow />{/snippet}
</Figure>
