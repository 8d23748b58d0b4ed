<script lang="ts">
// The Bytes tab of the table lookup figure: a byte map and a tree of one file. Pointing at either
// highlights the matching part of the other, and a lookup highlights both.
import type { Player } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import ByteMap from './ByteMap.svelte';
import { docOf } from './doc-of.ts';
import type { TableState } from './projection.ts';
import Tree from './Tree.svelte';
import {
  KEY_CHARACTERS_MAX,
  STOCK_SHAPE as shape,
  type TableAction,
  type TableFigureEvent,
  type TableWorld,
} from './world.ts';

let { player }: { player: Player<TableWorld, TableAction, TableState, TableFigureEvent> } =
  $props();

const NARROW_PX = 560;
const DIRECTORY = ['filter', 'index', 'properties'];

let widthPx = $state(1000);
let lit: string | undefined = $state();
let typed = $state('');

const moment = $derived(player.state);
const current = $derived(
  moment.current === 'directory' ? DIRECTORY : moment.current ? [moment.current] : [],
);
const read = $derived(
  moment.seen
    .filter(({ order }) => order === 'read')
    .flatMap(({ id }) => (id === 'directory' ? DIRECTORY : [id])),
);

function lookUp(event: SubmitEvent): void {
  event.preventDefault();
  if (typed && moment.isOpen) player.act({ do: 'get', key: typed });
}
const TINTS = ['key', 'value', 'length', 'sequence', 'type', 'checksum', 'header'] as const;
</script>

<div class="stage" bind:clientWidth={widthPx}>
  <div class="sides">
    <ByteMap
      {shape}
      {lit}
      {current}
      {read}
      narrow={widthPx < NARROW_PX}
      onpoint={(id) => (lit = id)}
    />
    <Tree
      {shape}
      {lit}
      {current}
      seen={moment.seen}
      block={moment.block}
      onpoint={(id) => (lit = id)}
    />
  </div>
  <p class="doc" role="note">
    {#if lit}<b>{docOf(shape, lit).name}</b>: {docOf(shape, lit).doc}{:else}Point at a byte to see
      what it is:{#each TINTS as tint (tint)}{' '}<span class="field" data-field={tint}>
          {tint}
        </span>{/each}{/if}
  </p>
  <dl>
    <div>
      <dt>lookup key</dt>
      <dd translate="no">{moment.key ?? 'nothing yet'}</dd>
    </div>
    <div>
      <dt>read to open</dt>
      <dd>{moment.openBytes} B</dd>
    </div>
    <div>
      <dt>read for this lookup</dt>
      <dd>{moment.readBytes} of {shape.bytes.length} B</dd>
    </div>
    <div>
      <dt>result</dt>
      <dd translate="no">{moment.answer ? (moment.answer.value ?? 'not in this table') : '…'}</dd>
    </div>
  </dl>
  <form onsubmit={lookUp}>
    <label>
      <span>another key</span>
      <input
        type="text"
        maxlength={KEY_CHARACTERS_MAX}
        pattern="[ -~]+"
        spellcheck="false"
        autocomplete="off"
        autocapitalize="off"
        placeholder="ray:manta"
        bind:value={typed}
      />
    </label>
    <button class="action" disabled={!typed || !moment.isOpen}>Look it up</button>
  </form>
</div>
<Actions {player} />

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
}

.sides {
  display: grid;
  grid-template-columns: minmax(0, 26rem) minmax(0, 1fr);
  gap: var(--space-4);
  align-items: start;
}

.doc {
  min-height: 1.4em;
  margin: 0;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

.doc b {
  font-family: var(--font-mono);
  font-weight: 600;
  color: var(--ink);
}

dl {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--space-2) var(--space-4);
  margin: 0;
}

dl div {
  padding-inline-start: var(--space-2);
  border-inline-start: 3px solid var(--line);
}

dt {
  font-size: var(--text-label);
  font-weight: 400;
  color: var(--ink-soft);
}

dd {
  margin: 0;
  font-family: var(--font-mono);
  font-weight: 600;
}

form {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2);
  align-items: center;
}

label {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  font-size: var(--text-label);
  color: var(--ink-soft);
}

input {
  box-sizing: border-box;
  width: 16ch;
  height: var(--target);
  padding: 0 var(--space-2);
  background: var(--surface);
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  font-family: var(--font-mono);
  font-size: 1rem;
  color: var(--ink);
}

@container figure (width < 52rem) {
  .sides {
    grid-template-columns: minmax(0, 1fr);
  }
  dl {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
