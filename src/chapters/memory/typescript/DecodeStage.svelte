<script lang="ts">
// The opening view of the TypeScript figure: a varint is decoded byte by byte, and only the lines
// that handle the current step are shown, in TypeScript and in one other language.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { ENGINE, type Listing, PORTS } from './ports.ts';
import { bytesOf, linesAround, type readingVarint } from './scenario.ts';

interface Props {
  player: PlayerOf<typeof readingVarint>;
  language: string;
}
let { player, language = $bindable() }: Props = $props();

/** Inputs in hexadecimal, with the numbers that they encode. */
const VARINTS = [
  ['05', '5'],
  ['ac02', '300'],
  ['8080808008', '2147483648'],
] as const;

const port = $derived(PORTS.find(({ name }) => name === language));
const bytes = $derived([...bytesOf(player.state.hex)]);
const event = $derived(player.entry?.event);
const current = $derived(event?.type === 'varint.byte' ? event.at : undefined);
const bytesRead = $derived(player.state.result === undefined ? (current ?? -1) + 1 : bytes.length);
const step = $derived(linesAround(player.state.line ?? 0));

/** Returns the lines of a listing that correspond to the current step, without their indentation. */
function excerptOf({ lines, twins }: Listing): string[] {
  const shown = lines.filter((_, index) => twins[index]?.some((line) => step.includes(line)));
  const indent = Math.min(...shown.map((line) => line.search(/\S/)));
  return shown.map((line) => line.slice(indent));
}
</script>

{#snippet excerpt(listing: Listing)}
  <div class="code" data-name={listing.name} translate="no">
    {#each excerptOf(listing) as line, index (index)}<code>{line}</code>{/each}
  </div>
{/snippet}

<div class="stage">
  <div class="input">
    <RadioRow
      label="Decode"
      options={VARINTS}
      value={player.state.hex}
      onchoose={(hex) => player.act({ do: 'read', hex })}
    />
  </div>
  <div class="sum" data-long={bytes.length > 3 ? '' : undefined}>
    {#each bytes as byte, at (at)}
      {@const bits = byte.toString(2).padStart(8, '0')}
      <span class="term">
        <span class="shape byte" data-current={at === current ? '' : undefined}>
          <span>{bits[0]}</span><b>{bits.slice(1)}</b>
        </span>
        <span class="share">{at < bytesRead ? `adds ${(byte % 128) * 128 ** at}` : 'unread'}</span>
      </span>
    {/each}
    <b class="result">
      {event?.type === 'varint.refused' ? 'error' : `= ${player.state.result ?? '?'}`}
    </b>
  </div>
  <p class="name">This step in <b>TypeScript</b></p>
  {@render excerpt(ENGINE)}
  <div class="language">
    <RadioRow
      label="and in"
      options={PORTS.map(({ name }) => [name, name] as const)}
      value={language}
      onchoose={(name) => (language = name)}
    />
  </div>
  {#if port}{@render excerpt(port)}{/if}
</div>

<style>
.stage {
  display: grid;
  grid-template: 'input sum' auto 'name language' auto 'own other' auto / 1fr 1fr;
  gap: var(--space-2) var(--space-4);
}

.input {
  grid-area: input;
  align-self: start;
}

.sum {
  display: flex;
  grid-area: sum;
  flex-wrap: wrap;
  gap: 0 var(--space-2);
  align-content: start;
  min-height: 4.25rem;
  padding-top: var(--space-1);
  font-family: var(--font-mono);
  font-size: 1.125rem;
}

.sum[data-long] {
  gap: 0 var(--space-1);
  font-size: var(--text-min);
}

.term {
  display: grid;
  gap: var(--space-1);
  justify-items: center;
}

.byte {
  display: flex;
  border-radius: var(--radius);
}

.byte > * {
  padding: 0.2em 0.25em;
}

.byte b {
  background: var(--f-value);
  color: var(--f-value-ink);
}

[data-long] .byte > * {
  padding-inline: 1px;
}

.share {
  font-family: var(--font-ui);
  font-size: max(0.8em, var(--text-min));
  color: var(--ink-soft);
}

.result {
  padding-top: 0.25em;
}

.name {
  grid-area: name;
  align-self: center;
  margin: 0;
}

.language {
  grid-area: language;
}

.code {
  grid-area: other;
  min-height: calc(6lh + 2 * var(--space-2));
  padding: var(--space-2);
  background: var(--band);
  border-inline-start: 3px solid var(--c-current);
  font-size: 0.875rem;
  line-height: 1.35;
}

.code[data-name='TypeScript'] {
  grid-area: own;
}

code {
  display: block;
  padding: 0 0 0 4ch;
  background: none;
  border: 0;
  font-family: var(--font-mono);
  font-size: inherit;
  font-variant-ligatures: none;
  text-indent: -4ch;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

@container figure (width < 44rem) {
  .stage {
    grid-template: 'input' 'sum' 'name' 'own' 'language' 'other' / minmax(0, 1fr);
    gap: var(--space-1);
  }

  .sum {
    justify-content: center;
    padding-top: var(--space-2);
  }

  .code {
    font-size: var(--text-min);
  }

  .code[data-name='TypeScript'] {
    min-height: calc(4lh + 2 * var(--space-2));
    margin-bottom: var(--space-1);
  }
}
</style>
