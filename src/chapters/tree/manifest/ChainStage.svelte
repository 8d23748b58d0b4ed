<script lang="ts">
// The stage of the opening manifest figure: arrows lead from the superblock to the manifest, and
// from the manifest to the tables that make up the database.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import { chainOf, type TableRole } from './chain.ts';
import type { manifest } from './scenario.ts';

let { player }: { player: PlayerOf<typeof manifest> } = $props();

/** The number of recent edits that fit on one line. */
const EDITS_SHOWN = 4;
const SLOTS_MIN = 4;
const ROLES: Readonly<Record<TableRole, { readonly concept: string; readonly text: string }>> = {
  live: { concept: 'durable', text: 'in the database' },
  listing: { concept: 'volatile', text: 'edit not synced' },
  new: { concept: 'volatile', text: 'not listed yet' },
  pinned: { concept: 'aborted', text: 'used by a scan' },
  garbage: { concept: 'aborted', text: 'garbage' },
  deleted: { concept: 'lost', text: 'deleted' },
  unknown: { concept: 'aborted', text: 'on disk' },
};

const uid = $props.id();
const { current, others, tables } = $derived(chainOf(player.state));
const isOff = $derived(player.state.phase === 'off');
const slots = $derived(Math.max(tables.length, SLOTS_MIN));
const centerOf = (at: number) => `${50 + ((at - (tables.length - 1) / 2) * 100) / slots}%`;

/** Flush, compact, and one button that cuts or restores the power. */
const buttons = $derived.by(() => {
  const power = isOff ? { restart: 'Restart' } : { cut: 'Cut the power' };
  return Object.entries({ fill: 'Add table', compact: 'Compact', ...power }).flatMap(
    ([name, label]) => {
      const button = player.buttons.find(({ action }) => action.do === name);
      return button ? [{ ...button, label }] : [];
    },
  );
});
</script>

<div class="chain">
  <div class="top">
    <p class="power">{isOff && player.cursor > 0 ? 'Power is off' : ''}</p>
    <p class="shape superblock" data-concept={current ? 'durable' : undefined}>Superblock</p>
    <p class="note">read first on restart</p>
  </div>
  <svg class="down" aria-hidden="true">
    <marker
      id="{uid}-head"
      viewBox="0 0 8 8"
      refX="7"
      refY="4"
      markerWidth="5"
      markerHeight="5"
      orient="auto"
    >
      <path d="M0 0L8 4L0 8Z" />
    </marker>
    {#if current}<line x1="50%" x2="50%" y1="0" y2="95%" marker-end="url(#{uid}-head)" />{/if}
  </svg>
  <div class="manifest">
    <p class="title">
      <b>Manifest {current?.number ?? ''}</b>
      <span>
        {#if others[0]}manifest {others[0].number} is not in use{:else}adds (+) and removes (−)
          tables{/if}
      </span>
    </p>
    <ol aria-label="The latest edits">
      {#each current?.shown.slice(-EDITS_SHOWN) ?? [] as { index, label, concept } (index)}
        <li class="shape" data-concept={concept}>{label}</li>
      {:else}
        <li>not read yet</li>
      {/each}
    </ol>
  </div>
  <svg class="fan" aria-hidden="true">
    {#each tables as { name, role }, at (name)}
      {#if role === 'live' || role === 'listing'}
        <line
          data-role={role}
          x1="50%"
          x2={centerOf(at)}
          y1="0"
          y2="96%"
          marker-end="url(#{uid}-head)"
        />
      {/if}
    {/each}
  </svg>
  <ul aria-label="Table files on disk" style:--slots={slots}>
    {#each tables as { name, number, role } (name)}
      <li data-table={number} data-role={role}>
        <div class="shape file" data-concept={ROLES[role].concept}>
          <b><small>table</small> {number}</b>
        </div>
        <span class="role">{ROLES[role].text}</span>
      </li>
    {:else}
      <li class="role">no tables yet</li>
    {/each}
  </ul>
</div>
<Actions {player} {buttons} />

<style>
.chain {
  max-width: 40rem;
  margin-inline: auto;
}

p,
ol,
ul,
li {
  margin: 0;
  padding: 0;
  list-style: none;
}

.top {
  display: grid;
  grid-template-columns: 1fr auto 1fr;
  gap: var(--space-2);
  align-items: center;
  min-height: 2.2rem;
}

.superblock {
  padding: var(--space-1) var(--space-3);
  font-weight: 600;
}

.power {
  font-weight: 700;
  line-height: 1.1;
  color: var(--c-corrupt);
}

.note,
.title span,
.role {
  font-size: var(--text-label);
  line-height: 1.2;
  color: var(--ink-soft);
}

svg {
  width: 100%;
  overflow: visible;
  fill: var(--ink);
}

.down {
  height: 1.6rem;
}

.fan {
  height: 3.4rem;
}

line {
  stroke: var(--ink);
  stroke-width: 2;
}

line[data-role='listing'] {
  stroke: var(--c-volatile);
  stroke-dasharray: 5 3;
}

.manifest {
  max-width: 26rem;
  margin-inline: auto;
  padding: var(--space-1) var(--space-2) var(--space-2);
  border: var(--stroke) solid var(--ink);
}

.title {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-2);
  align-items: baseline;
  justify-content: space-between;
}

ol {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-1);
  font-family: var(--font-mono);
  font-size: var(--text-ui);
}

ol li {
  padding-inline: var(--space-2);
}

ul {
  display: flex;
  justify-content: center;
  height: 6rem;
  text-align: center;
}

ul li {
  display: grid;
  align-content: start;
  justify-items: center;
  width: calc(100% / var(--slots));
  container: file / inline-size;
}

.file {
  display: grid;
  place-items: center;
  width: min(100% - 3px, 4rem);
  height: 3.7rem;
  margin-block-end: 2px;
  border-start-end-radius: 0.9rem;
  font-size: var(--text-h3);
  line-height: 1.1;
}

small {
  display: block;
  font-size: var(--text-min);
  font-weight: 400;
}

[data-role='live'] .role {
  font-weight: 600;
  color: var(--ink);
}

@container file (width < 3rem) {
  small,
  span.role {
    position: absolute;
    clip-path: inset(50%);
  }

  .file b {
    font-size: var(--text-min);
  }
}
</style>
