<script lang="ts">
// The coordinators' log, drawn as a tape that grows to the right. Above it, each transaction is a
// line from its read version to the version at which it was decided. Below it, a pointer ("hand")
// marks each storage server's applied version.
//
//     <Tape {...tapeOf(player.state)} />
//
// The tape shows as many of the newest versions as fit. Positions are relative to the newest
// version, so the layout needs no measurements.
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
/** A transaction that spans this many versions has room for its label inside the line. */
const WORDS_INSIDE = 5;
/** A transaction followed by this many versions has room for its label on the right. */
const WORDS_AFTER = 3;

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

{#snippet wordsOf({ readVersion, end }: TapeTransaction)}
  <span class="read">
    {readVersion === 0 ? 'read nothing' : `read as of ${readVersion}`}
  </span>{#if end && end.outcome !== 'read'}<span class="read">,&nbsp;</span>{end.outcome ===
    'refused'
      ? 'aborted'
      : end.outcome} at {end.version}{/if}
{/snippet}

<div class="tape">
  {#if transactions.length > 0}
    <ul class="transactions" aria-label="Transactions">
      {#each transactions as one (one.key)}
        {@const until = one.end?.version ?? newest}
        {@const isLong = until - one.readVersion >= WORDS_INSIDE}
        {@const words = isLong ? 'inside' : ago(until) >= WORDS_AFTER ? 'after' : 'before'}
        <li
          data-outcome={one.end?.outcome ?? 'open'}
          data-words={words}
          style:--since={ago(one.readVersion)}
          style:--until={ago(until)}
        >
          <span class="words"><b>{letterOf(one.client)}</b> {@render wordsOf(one)}</span>
          <span class="span"></span>
        </li>
      {/each}
    </ul>
  {/if}
  <ol class="entries" data-part="log" aria-label="The coordinators’ log">
    {#each shown as { version, label, state } (version)}
      <li data-moves style:--ago={ago(version)}>
        <span class="shape box" data-concept={CONCEPTS[state]}>
          <span class="version">{version}</span>
          <span class="label">{label}</span>
          {#if SPOKEN[state]}<span class="sr-only">{SPOKEN[state]}</span>{/if}
        </span>
      </li>
    {/each}
  </ol>
  <ul class="hands" aria-label="Storage servers">
    {#each hands as { node, version, isDown } (node)}
      <li data-down={isDown ? '' : undefined} style:--ago={ago(version)}>
        <span class="followed">
          <span class="at">{isDown ? 'down at' : ''} {version}</span>
          <span class="node" data-node={node} data-part="node-{node}">{letterOf(node)}</span>
        </span>
      </li>
    {/each}
  </ul>
</div>

<style>
.tape {
  --cell: 4rem;

  position: relative;
  padding: 4px;
  overflow: hidden;
  font-size: var(--text-label);
}

.entries {
  position: relative;
  height: 3.25rem;
  background: var(--band);
  border-block: var(--stroke) solid var(--ink);
}

.entries li {
  position: absolute;
  inset-block: 0.25rem;
  right: 0;
  width: var(--cell);
  padding-inline: 2px;
  transform: translateX(calc(var(--ago) * var(--cell) * -1));
}

.box {
  display: grid;
  align-content: center;
  height: 100%;
  font-family: var(--font-mono);
  font-size: var(--text-min);
  line-height: 1.3;
  text-align: center;
}

.box:not([data-concept]) {
  border-color: var(--line-strong);
  color: var(--ink-soft);
}

.version {
  font-weight: 700;
}

.label {
  overflow: hidden;
  font-family: var(--font-ui);
  white-space: nowrap;
}

.box[data-concept='aborted'] .label {
  text-decoration: line-through;
}

.transactions li {
  position: relative;
  height: 1.6rem;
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
  position: absolute;
  right: calc(var(--since) * var(--cell) + 0.4rem);
  z-index: 1;
  line-height: 1.6rem;
  white-space: nowrap;
}

li[data-words='after'] .words {
  right: auto;
  --from: calc(100% - (var(--until) + 0.4) * var(--cell));

  /* Move the label out of view together with its line, so that it is never clipped. */
  left: min(var(--from), var(--from) * 1000);
}

li[data-words='inside'] .words {
  right: calc((var(--until) + 0.8) * var(--cell));
  padding-inline: 0.3rem;
  background: var(--surface);
}

/* Narrow figures omit the read version, because the start of the line also shows it. */
@container figure (width < 40rem) {
  li:is([data-outcome='committed'], [data-outcome='refused']) .read {
    display: none;
  }
}

.hands {
  padding-block-start: 0.3rem;
}

.hands li {
  position: relative;
  height: 1.6rem;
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

.hands .node {
  flex: none;
}

.at {
  padding-inline: 0.3rem;
  font-family: var(--font-mono);
  font-size: var(--text-min);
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
