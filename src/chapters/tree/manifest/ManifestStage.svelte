<script lang="ts">
// The stage of the manifest figure: the store's table list, the data that is not synced yet, and the
// disk, where arrows lead from the manifest to the tables that make up the database.

import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import Unsynced from '../../../kit/draw/Unsynced.svelte';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { manifest } from './scenario.ts';
import { lostBetween, replayTrips, tripsBetween } from './scene.ts';
import * as view from './view.ts';
import { KEYS } from './world.ts';

/** `showsSuperblocks` draws the superblocks even before the store has switched manifests. */
type Props = { player: PlayerOf<typeof manifest>; showsSuperblocks?: boolean };
let { player, showsSuperblocks = false }: Props = $props();

/** The disk has room for this many tables with legible keys, and for as many edits. */
const ROWS = 4;
const ROLES: Readonly<Record<view.Role, string>> = {
  live: 'in use',
  new: 'not in use',
  pinned: 'kept for a scan',
  garbage: 'garbage',
  deleted: 'deleted',
  unknown: '',
};

const before = $derived(player.leg?.before);
const progress = $derived(player.leg?.progress ?? 1);
const edits = $derived(view.editsOf(player.state));
/** The engine replays the manifest in one event, whose time the drawing divides among the edits. */
const isReplay = $derived(!!before && player.entry?.event.type === 'manifest.load');
const readCount = $derived(isReplay ? Math.floor(progress * edits.length) + 1 : 0);
const read = $derived(edits.slice(0, readCount));
const now = $derived(isReplay ? { ...player.state, version: view.listAfter(read) } : player.state);
const trips = $derived(before && (isReplay ? replayTrips(read) : tripsBetween(before, now)));

const tables = $derived(view.tablesOf(now));
const manifests = $derived(view.manifestsOf(now).filter(({ isSynced }) => isSynced));
const superblocks = $derived(view.superblocksOf(now).filter(({ isSynced }) => isSynced));
const hasSwitched = $derived(showsSuperblocks || manifests.some(({ number }) => number > 1));
/** The data that a restart has not found stays in the strip while it fades. */
const lost = $derived(before?.files.power === 'off' ? lostBetween(before, now) : []);
const waiting = $derived(view.unsyncedOf(now).concat(lost));
const concept = $derived(lost.length > 0 ? 'lost' : 'volatile');

const numbersText = (numbers: readonly number[]): string =>
  numbers.length > 4 ? `${numbers.length} tables` : numbers.toSorted((a, b) => a - b).join(', ');
</script>

{#snippet table({ number, part, keys, role, isSynced }: view.TableFile)}
  {const isStripe = $derived(isSynced && tables.length > ROWS)}
  <Table name="Table {number}" note={ROLES[role]} concept={isSynced ? 'durable' : concept} {part}>
    <div class="cards" style:--columns={KEYS.length}>
      {#each keys as key (key)}
        {const style = $derived(`grid-column: ${KEYS.indexOf(key) + 1}; width: auto`)}
        <Card entry={{ key }} part="{key}-{number}" {isStripe} {style} />
      {/each}
    </div>
  </Table>
{/snippet}

{#snippet record(item: view.Item | view.Edit)}
  <li
    class="shape"
    data-concept={item.isSynced ? 'durable' : concept}
    data-current={item.part === read.at(-1)?.part ? '' : undefined}
    data-part={item.part}
  >
    <b>{'added' in item ? `add ${numbersText(item.added)}` : item.name.replace('the ', '')}</b>
    {#if 'removed' in item && item.removed[0]}<br /><b>remove {numbersText(item.removed)}</b>{/if}
  </li>
{/snippet}

<div class="chain" {@attach trips && travel(() => progress * (isReplay ? edits.length : 1), trips)}>
  <Medium kind="memory" note="table list" isOff={now.files.power === 'off'}>
    <ul class="row" aria-label="Tables in use">
      {#each now.version.toSorted((a, b) => a - b) as number (number)}
        <li class="shape" data-part="listed-{number}">
          <b>{now.version.length < ROWS ? 'Table' : ''} {number}</b>
        </li>
      {/each}
    </ul>
  </Medium>
  <Unsynced>
    <div class="waiting" style:opacity={lost.length > 0 ? 1 - progress ** 4 : undefined}>
      <ul class="row" data-part="records">
        {#each waiting.filter((one) => !('keys' in one)) as one (one.part)}
          {@render record(one)}
        {/each}
      </ul>
      <div data-part="output">
        {#each waiting.filter((one) => 'keys' in one) as one (one.part)}{@render table(one)}{/each}
      </div>
    </div>
  </Unsynced>
  <Medium kind="disk">
    <div class="files" style:--rows={Math.max(tables.length, ROWS)}>
      <ul class="superblocks row" aria-label="Superblocks">
        {#each hasSwitched ? superblocks : [] as { part, name, manifest } (part)}
          <li class="shape" data-part={part}>
            {name} → <span>manifest</span>
            {manifest ?? 'none'}
          </li>
        {/each}
      </ul>
      <ul class="manifests" aria-label="Manifest files">
        {#each manifests as { number, part, role, edits } (part)}
          {const synced = $derived(edits.filter(({ isSynced }) => isSynced))}
          {const room = $derived(role === 'live' ? Math.floor(ROWS / manifests.length) : 1)}
          {const end = $derived(isReplay ? Math.max(readCount, room) : synced.length)}
          {const shown = $derived(synced.slice(0, end).slice(-room))}
          <li class="manifest-sheet" data-role={role} data-part="manifest {part}">
            <p>
              <b>Manifest {hasSwitched ? number : ''}</b>
              {role === 'live' ? '' : ROLES[role]}{end > room ? ' …' : ''}
            </p>
            <ol>
              {#each shown as one (one.part)}{@render record(one)}{/each}
            </ol>
          </li>
        {/each}
      </ul>
      <ul class="tables" aria-label="Table files on disk">
        {#each tables.filter(({ isSynced }) => isSynced) as one, row (one.number)}
          <li data-role={one.role} data-moves style:--row={row}>{@render table(one)}</li>
        {/each}
      </ul>
    </div>
  </Medium>
</div>

<style>
.chain {
  --arrow: 8cqw;
  --table: 60cqw;
  --card-height: 100%;
  --unsynced-wrap: normal;
  font-size: var(--text-label);
  line-height: 1.15;
}

.chain > :global([data-medium='memory']) {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  height: 2.25rem;
  margin-block-end: var(--space-1);
  padding-block: 0;
}

.row {
  display: flex;
  gap: var(--space-1);
  align-items: center;
  justify-content: safe center;
}

.shape {
  padding: 2px 0.35em;
  border-radius: var(--radius);
}

.waiting li:not([data-part='deletion']) {
  white-space: nowrap;
}

.waiting {
  display: grid;
  grid-template: 2.75rem / minmax(0, 1fr) var(--table);
}

.chain :global(.table) {
  --space-1: 2px;
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
  height: 100%;
  background: var(--surface);
}

.cards {
  display: grid;
  grid-template: 100% / repeat(var(--columns), minmax(0, 1fr));
  gap: 2px;
  height: 100%;
  transition: opacity var(--motion-step);
}

.files {
  position: relative;
  display: grid;
  grid-template: 11.75rem / minmax(0, 1fr) var(--table);
  column-gap: var(--arrow);
}

.superblocks {
  position: absolute;
  inset: auto 0 calc(100% + 2px) auto;
  line-height: 0.9;
}

.manifests,
ol {
  display: grid;
  gap: 3px;
}

/* The arrows branch from this line, which only the live manifest touches. */
.manifests {
  border-inline-end: 2px solid var(--c-durable);
}

.manifest-sheet {
  margin-inline-end: calc(12px - 14px * var(--live, 0));
  padding: 3px 5px;
  clip-path: none; /* an edit travels in from outside */
}

/* The oldest table is at the bottom, so a new one arrives next to the strip. */
.tables > li {
  position: absolute;
  inset: auto 0 0 auto;
  width: var(--table);
  height: calc(100% / var(--rows) - 3px);
  transform: translateY(calc(var(--row) * (-100% - 3px)));
}

/* The arrow from the manifest. */
.tables > li::before {
  position: absolute;
  inset: calc(50% - 6px) 100% auto calc(-1 * var(--arrow));
  height: 12px;
  background:
    conic-gradient(from 240deg at 100% 50%, var(--ink) 60deg, transparent 0) 100% / 10px no-repeat,
    linear-gradient(var(--ink) 0 0) 0 50% / calc(100% - 5px) 2px no-repeat;
  content: '';
  scale: var(--live, 0);
  transform-origin: left;
  transition: scale var(--motion-step);
}

[data-role='live'] {
  --live: 1;
}

:is([data-role='garbage'], [data-role='deleted']) :global(:is(p, .keys, ol)) {
  filter: grayscale(1);
}

/* A deleted file leaves only its outline, unlike garbage, which is still on disk. */
[data-role='deleted'] :global(:is(p, .keys)) {
  background: none;
  border-color: var(--line);
  color: var(--ink-soft);
}

[data-role='deleted'] :is(.cards, ol) {
  opacity: 0;
}

@container figure (width < 30rem) {
  .chain {
    --arrow: 5cqw;
    --table: 54cqw;
    --text-label: var(--text-min);
  }

  .superblocks span {
    display: none;
  }
}
</style>
