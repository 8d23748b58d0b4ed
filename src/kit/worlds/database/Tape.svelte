<script lang="ts">
// The coordinators' log, drawn as a tape that grows to the right. Above it, each transaction is a
// line from its read version to the version at which it was decided. Below it, a pointer ("hand")
// marks each storage server's applied version.
//
//     <Tape {...tapeOf(player.state)} />
//
// The tape shows as many of the newest versions as fit. Positions are relative to the newest
// version, so the layout needs no measurements.
import Log from '../../draw/Log.svelte';
import { letterOf } from '../../draw/nodes.ts';
import type { TapeEntry, TapeHand, TapeTransaction } from './tape.ts';

interface Props {
  /** In ascending version order. Missing versions are drawn as a gap. */
  entries: readonly TapeEntry[];
  hands?: readonly TapeHand[];
  transactions?: readonly TapeTransaction[];
}
let { entries, hands = [], transactions = [] }: Props = $props();

/** More entries than fit in the widest figure. */
const SHOWN_MAX = 24;

const CONCEPTS = {
  appended: 'volatile',
  committed: 'version',
  refused: 'aborted',
  other: undefined,
} as const;
const SPOKEN = {
  appended: 'not yet on a majority',
  committed: 'committed',
  refused: 'aborted',
  other: '',
};

const shown = $derived(entries.slice(-SHOWN_MAX));
const newest = $derived(entries.at(-1)?.version ?? 0);
const ago = (version: number) => Math.max(0, newest - version);
</script>

{#snippet words({ readVersion, end }: TapeTransaction)}
  {@const read = readVersion === 0 ? 'read nothing' : `read as of ${readVersion}`}
  {#if end === undefined || end.outcome === 'read'}{read}
  {:else}<span class="read">{read},</span> {SPOKEN[end.outcome]} at {end.version}{/if}
{/snippet}

<div class="tape">
  <ul class="transactions" aria-label="Transactions">
    {#each transactions as one (one.key)}
      <li
        data-outcome={one.end?.outcome ?? 'open'}
        style:--since={ago(one.readVersion)}
        style:--until={ago(one.end?.version ?? newest)}
      >
        <span class="span"></span>
        <span class="words"><b>{letterOf(one.client)}</b> {@render words(one)}</span>
      </li>
    {/each}
  </ul>
  <Log>
    <ol class="entries" aria-label="The coordinators’ log">
      {#each shown as { version, label, state } (version)}
        <li
          class="ui-cell shape"
          data-concept={CONCEPTS[state]}
          data-moves
          style:--ago={ago(version)}
        >
          <b>{version}</b>
          <span class="label">{label}</span>
          {#if SPOKEN[state]}<span class="sr-only">{SPOKEN[state]}</span>{/if}
        </li>
      {/each}
    </ol>
  </Log>
  <ul aria-label="Positions in the log">
    {#each hands as { node, version, isDown } (node)}
      <li data-down={isDown ? '' : undefined} style:--ago={ago(version)}>
        <span class="followed">
          <span class="at ui-mono">{isDown ? 'down at' : ''} {version}</span>
          <span class="node" data-node={node} data-part="node-{node}">{letterOf(node)}</span>
        </span>
      </li>
    {/each}
  </ul>
</div>

<style>
.tape {
  --cell: 3.75rem;
  font-size: var(--text-label);
}

ul,
ol,
ul > li {
  position: relative;
}

.transactions {
  min-height: 3.2rem;
  overflow: hidden;
}

ul > li {
  height: 1.6rem;
}

.entries {
  height: 2.5rem;
  overflow: hidden;
}

.entries li {
  position: absolute;
  inset: 0 2px 0 auto;
  width: calc(var(--cell) - 4px);
  transform: translateX(calc(var(--ago) * var(--cell) * -1));
}

.entries li:not([data-concept]) {
  --tone: var(--line-strong);
  color: var(--ink-soft);
}

.label {
  font-family: var(--font-ui);
}

[data-concept='aborted'] .label {
  text-decoration: line-through;
}

/* Runs from the end of the read version to the middle of the deciding entry. */
.span {
  position: absolute;
  inset-block: 0.75rem 0;
  right: calc((var(--until) + 0.5) * var(--cell));
  width: calc((var(--since) - var(--until) - 0.5) * var(--cell));
  border: 2px solid var(--x-committed);
  border-block-end: 0;
}

li[data-outcome='open'] .span {
  right: 0;
  width: calc(var(--since) * var(--cell));
  border-color: var(--ink-soft);
  border-inline-end: 0;
  border-block-start-style: dashed;
}

li[data-outcome='refused'] .span {
  border-color: var(--c-corrupt);
  border-block-start-style: dotted;
}

/* A read-only transaction is a single point. */
li[data-outcome='read'] .span {
  right: calc(var(--since) * var(--cell));
  width: 2px;
  border-block: 0;
  border-inline-end: 0;
}

.words {
  position: relative;
  padding-inline-end: var(--space-2);
  background: var(--surface);
}

/* Narrow figures omit the read version, because the start of the line also shows it. */
@container figure (width < 40rem) {
  .read {
    display: none;
  }
}

/* The pointer ends below the middle of its version, but stays visible if it lags far behind. */
.followed {
  position: absolute;
  inset-block: 0;
  left: 0;
  right: min(calc((var(--ago) + 0.5) * var(--cell) - 0.75em), calc(100% - 6rem));
  display: flex;
  align-items: center;
  justify-content: flex-end;
}

.followed::before {
  flex: 1;
  height: 3px;
  content: '';
  background: var(--line-strong);
}

.at {
  padding-inline: 0.3rem;
  white-space: nowrap;
}

li[data-down] .node {
  background: var(--surface);
  border: 2px dashed var(--c-lost);
  color: var(--c-lost);
}

li[data-down] .followed::before {
  background: repeating-linear-gradient(90deg, var(--c-lost) 0 4px, transparent 4px 7px);
}
</style>
