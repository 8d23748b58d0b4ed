<script lang="ts">
// The drawing of the memtable figure. It places every part by layout.ts, and inside a step, between
// its places before and after the step.
import { easeCubicInOut, easeLinear, interpolateNumber, interpolateObject } from 'd3';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import Table from '../../../kit/draw/Table.svelte';
import { travel } from '../../../kit/draw/travel.svelte.ts';
import Unsynced from '../../../kit/draw/Unsynced.svelte';
import { tablesText } from '../../../kit/events/store.ts';
import { capitalize } from '../../../kit/text/format.ts';
import Card from '../../../systems/store/draw/map/Card.svelte';
import Replay from '../../../systems/store/draw/map/Replay.svelte';
import type { Row } from '../../../systems/store/tables.ts';
import FlushLog from './FlushLog.svelte';
import { BAR, type Box, FILE, HEIGHT, layoutOf, logGroupsOf } from './layout.ts';
import { isHidden, type MemtableState } from './projection.ts';
import { COPY_LEAD, EFFECT_AT, type Phase, type Scene } from './scene.ts';
import { answerOf, linksOf, type Shelf, shelvesOf, tileId } from './shelves.ts';
import { keyText, rowText } from './words.ts';

interface Props {
  scene: Scene;
  /** Returns the progress of a leg of a write or of a replay. */
  progress?: () => number | undefined;
  hasLogs?: boolean;
}
let { scene, progress = () => undefined, hasLogs = true }: Props = $props();

/** The part of a step in which the existing parts move to their new places. */
const MOVES: Record<string, number[]> = {
  Copy: [0, COPY_LEAD],
  Sync: [0.15, 0.85],
  'Delete log': [0.3, 0.55],
};

/** All but the narrowest drawings scale one layout, so they match the build's, which has no width. */
let measured = $state(0);
const width = $derived(Math.min(1.1 * measured || Infinity, hasLogs ? 334 : 300));
const { state: now, copied, passed = Infinity, motion, left, rising } = $derived(scene);
const all = $derived(shelvesOf(now, copied));
const shelves = $derived(all.filter(({ id }) => !now.isOff || id.startsWith('table')));
const frozen = $derived(now.frozen && all[1]);
const written = $derived(all.find(({ id }) => id === `table ${now.flushingTo}`));
const logs = $derived(hasLogs ? logGroupsOf(now) : []);

const place = (state: MemtableState) => layoutOf(state, shelvesOf(state, copied), width, hasLogs);
const { before, after } = $derived(motion ?? { before: now, after: now });
const from = $derived(place(before));
const to = $derived(place(after));
const boxes = $derived(place(now));

const phase = $derived(motion?.step.name as Phase | undefined);
/** Returns the eased progress through a span of one phase, which is 1 in any other phase. */
const during = (one: Phase | undefined, span: number[], ease = easeCubicInOut) =>
  phase === one && motion ? ease(ramp(motion.progress, span)) : 1;
const moved = $derived(during(phase, MOVES[phase ?? ''] ?? [0, 0.4]));
const mix = (start: Box, end: Box, part: number): Box =>
  part === 1 ? end : interpolateObject(start, end)(part);

function boxOf(id: string): Box {
  const box = boxes.get(id) as Box;
  return mix(from.get(id) ?? box, to.get(id) ?? box, moved);
}

/** A shelf or a log fades in once it has room, and a shelf fades out before the others move. */
function opacityOf(id: string): number {
  if (!to.has(id)) return 1 - during('Delete log', [0, EFFECT_AT['Delete log']!]);
  if (from.has(id)) return 1;
  if (id.startsWith('table')) return moved;
  return during('Freeze', id.startsWith('log') ? [0.65, 1] : [0.35, 0.7]);
}

const placeOf = ({ sequence }: Row) =>
  frozen?.rows.findIndex((row) => row.sequence === sequence) ?? 0;
/** Returns the progress of the copy through one entry of the frozen memtable. */
const turnOf = (row: Row) => easeCubicInOut(ramp(passed - placeOf(row), [0, 1]));
/** Unlike `passed`, it does not change on every frame, so the lists and notes use it. */
const reached = $derived(Math.ceil(passed));
const isReached = (row: Row) => placeOf(row) < reached;

/** An entry travels to a table from the frozen memtable. */
function travelOf(shelf: Shelf, row: Row): { box: Box; part: number } {
  const box = boxOf(tileId(shelf, row));
  if (shelf !== written || !frozen || isFolded(frozen)) return { box, part: 1 };
  return { box: mix(boxOf(tileId(frozen, row)), box, turnOf(row)), part: turnOf(row) };
}

/** The entry of a write travels from the strip to the log, and from there to the memtable. */
const trips = $derived.by(() => {
  if (!left) return [];
  if (now.unsynced) return { part: 'appended', from: 'memory' };
  const record = `record-${left.unsynced?.sequence ?? now.lastSequence}`;
  if (left.unsynced) return { part: record, from: 'appended' };
  return { part: `entry-${now.lastSequence}`, from: record };
});
const hasRisen = (row: Row) => !rising || row.sequence < rising.sequence;
const replayed = $derived(
  (now.isReplayed ? now.memtable.rows : [])
    .map(({ sequence }) => sequence)
    .filter((sequence) => sequence <= (rising?.sequence ?? Infinity)),
);

const rowsOf = (shelf: Shelf) => shelf.rows.filter((row) => shelf !== written || isReached(row));
const isFolded = (shelf: Shelf) => shelf.rows.some((row) => !boxes.has(tileId(shelf, row)));
const partOf = ({ sequence }: Row) => `entry-${sequence}`;

const isKept = ({ sequence }: Row) => written?.rows.some((row) => row.sequence === sequence);
/** The frozen entries that the flush has passed without copying them. */
const skipped = $derived(
  (written?.rows[0] && frozen?.rows.filter((row) => !isKept(row) && isReached(row))) ?? [],
);

function noteOf(shelf: Shelf): string {
  const answer = answerOf(now, shelf);
  if (answer) return answer;
  if (isFolded(shelf)) return `holds ${shelf.rows.map(rowText).join(', ')}`;
  if (shelf !== frozen || !skipped[0]) return shelf.note;
  if (skipped[1]) return `frozen; ${skipped.length} entries stay behind`;
  return `frozen; the ${skipped[0].value ? `old ${keyText(skipped[0])}` : 'tombstone'} stays behind`;
}

const isSwitching = $derived(phase === 'Switch' && !now.tables[0]?.isInManifest);
const listed = $derived(now.tables.flatMap((one) => (one.isInManifest ? one.number : [])));
/** The manifest names only the oldest log to replay. Recovery finds the later ones itself. */
const firstLog = $derived(now.logs.find(({ number }) => number >= now.firstLog));
const targets = $derived(
  [...listed.map((number) => `table ${number}`), `log ${firstLog?.number}`].filter((id) =>
    boxes.has(id),
  ),
);
/** The manifest appears when the first flush edits it. */
const hasManifest = $derived(hasLogs && (isSwitching || listed.length > 0));
const opacity = $derived(now.tables[1] ? 1 : during('Switch', [0, 0.2]));

const middleOf = (id: string) =>
  boxOf(id).y + (id.startsWith('table') ? BAR : boxOf(id).height) / 2;
const swings = (id: string) => isSwitching && id === `log ${logs[0]?.[0]?.number}`;

/** Returns the manifest's arrow to a file. The switch moves the old log's to the table. */
function arrowTo(id: string): string {
  const [source, target, y] = [boxOf('manifest'), boxOf(id), middleOf('manifest')];
  const head = `H${target.x - 1} m-5,-4 l5,4 l-5,4`;
  if (target.x > source.x) return `M${source.x + source.width},${y} ${head}`;
  const tip = interpolateNumber(middleOf(id), middleOf(swings(id) && written ? written.id : id));
  return `M${source.x},${y} H${target.x * 0.35} V${tip(during(phase, [0.3, EFFECT_AT['Switch']!]))} ${head}`;
}

function linkOf(tombstone: Box, value: Box): string {
  const [x, y] = [tombstone.x + tombstone.width * 0.8, tombstone.y + tombstone.height];
  const [endX, middle] = [value.x + value.width * 0.8, (y + value.y) / 2];
  return `M${x},${y} C${x},${middle} ${endX},${middle} ${endX},${value.y} m-3,-7 l3,7 l3,-7`;
}

const open = $derived(shelves.filter((shelf) => !isFolded(shelf)));
/** During a get, a link would look like the get's path. */
const hasLinks = $derived(hasLogs && !now.lookup && !left && !rising && !written);
const links = $derived(hasLinks ? linksOf(open) : []);

const styleOf = (box: Box) =>
  `left: ${(100 * box.x) / width}%; width: ${(100 * box.width) / width}%; ` +
  `top: ${(100 * box.y) / HEIGHT}%; height: ${(100 * box.height) / HEIGHT}%`;
const describe = (shelf: Shelf) =>
  `${capitalize(shelf.id)}: ${rowsOf(shelf).map(rowText).join(', ') || 'empty'}.`;
</script>

<div
  class="shelves"
  role="img"
  aria-label={shelves.map(describe).join(' ')}
  style:--bar="{(100 * BAR) / HEIGHT}cqh"
  style:--file="{(100 * FILE) / HEIGHT}cqh"
  {@attach travel(progress, trips)}
  bind:clientWidth={measured}
>
  <div style={styleOf(boxOf('memory'))}><Medium kind="memory" isOff={now.isOff} /></div>
  {#if hasLogs}
    <div style={styleOf(boxOf('unsynced'))}>
      <Unsynced>
        <div class="appended" data-part="appended">
          {#if now.unsynced}<Card entry={{ ...now.unsynced, record: 'volatile' }} isRow />{/if}
        </div>
      </Unsynced>
    </div>
  {/if}
  <div style={styleOf(boxOf('disk'))}><Medium kind="disk" /></div>
  {#if boxes.has('no table')}
    <p class="ui-center ui-note" style={styleOf(boxOf('no table'))}>No tables yet.</p>
  {/if}
  {#each shelves as shelf (shelf.id)}
    {const { id, concept, rows } = $derived(shelf)}
    {const part = $derived(
      [id.replace(' ', '-'), ...(isFolded(shelf) ? rows.map(partOf) : [])].join(' '),
    )}
    {const body = $derived(boxOf(id).height > BAR ? { cells: [] } : {})}
    <div
      class={{ frozen: shelf === frozen }}
      style={styleOf(boxOf(id))}
      style:opacity={opacityOf(id)}
      style:z-index={phase === 'Sync' && shelf === written ? 1 : undefined}
    >
      <Table name={capitalize(id)} note={noteOf(shelf)} {concept} {part} {...body} />
    </div>
  {/each}
  {#each logs as group, nth (group[0]?.number)}
    {const id = $derived(`log ${group[0]?.number}`)}
    <div style={styleOf(boxOf(id))} style:opacity={opacityOf(id)}>
      <FlushLog
        logs={group}
        part={nth < logs.length - 1 ? 'old-log' : 'log'}
        widthPx={boxOf(id).width}
        {replayed}
        deleted={now.logs.includes(group[0]!) ? 0 : during('Delete log', [0.5, 0.95], easeLinear)}
      />
    </div>
  {/each}
  <svg class="ui-overlay" viewBox="0 0 {width} {HEIGHT}" preserveAspectRatio="none">
    {#each hasManifest ? targets : [] as id (id)}
      <path data-concept="durable" d={arrowTo(id)} stroke-width={swings(id) ? 4 : 2} {opacity} />
    {/each}
    {#each links as link (link.to)}
      <path class="link" d={linkOf(boxOf(link.from), boxOf(link.to))} stroke-width="2" />
    {/each}
  </svg>
  {#if hasManifest}
    <div style={styleOf(boxOf('manifest'))} style:opacity>
      <p class="manifest manifest-sheet ui-center" data-part="manifest">
        <span class="ui-ellipsis"><b>Manifest</b> lists {tablesText(listed)}</span>
        replay from log {now.firstLog || firstLog?.number}
      </p>
    </div>
  {/if}
  {#each open as shelf (shelf.id)}
    {#each rowsOf(shelf) as row (row.sequence)}
      {const { box, part } = $derived(travelOf(shelf, row))}
      {const isSkipped = $derived(shelf === frozen && skipped.includes(row))}
      {const isUnsynced = $derived(shelf === written && shelf.concept === 'volatile')}
      {const isShown = $derived(part > 0 && (shelf !== all[0] || hasRisen(row)))}
      <Card
        entry={{
          ...row,
          key: keyText(row),
          record: isSkipped ? 'lost' : isUnsynced ? 'volatile' : undefined,
        }}
        class={['card', { flying: part < 1 }]}
        part={partOf(row)}
        isRow={box.height < 27}
        isHidden={!rising && isHidden(now, row)}
        data-action={hasLogs && !now.isOff
          ? JSON.stringify({ do: 'get', key: row.key })
          : undefined}
        style="{styleOf(box)}; opacity: {isShown ? opacityOf(shelf.id) : 0}"
      />
    {/each}
  {/each}
  {#if rising}<Replay {progress} passed={rising.sequence - 1} entry={rising} />{/if}
</div>

<style>
.shelves {
  --card-text: clamp(var(--text-min), 2.6cqw, var(--text-ui));
  container-type: size;
  line-height: 1.15;
  position: relative;
  height: min(21.25rem + var(--stage-spare) / 2, var(--stage-room, 100rem) - 1.125rem);

  & > :global(:is(*, .card.card)) {
    position: absolute;
  }

  & :global(:is(.medium, .table, .manifest, .unsynced)) {
    height: 100%;
  }

  & :global(.table > p) {
    display: flex;
    gap: 0.3em;
    height: var(--bar);
    padding-block: 0;
    line-height: calc(var(--bar) - 2px);
  }

  /* A link passes behind these words. */
  & :global(:is(.table, [data-medium='disk']) > p > *) {
    white-space: nowrap;
    z-index: 1;
    background: inherit;
  }

  & :global(.unsynced) {
    align-content: start;
    padding-block: 0;
  }

  & :global(.keys) {
    height: calc(100% - var(--bar));
    padding: 0;
  }
}

.shelves :global(.table > p > span) {
  white-space: nowrap;
  max-width: 100%;
  overflow: hidden;
  text-overflow: ellipsis;
}

.frozen :global(.table > p) {
  background: color-mix(in srgb, var(--tone) 22%, var(--wash));
}

path {
  fill: none;
  stroke: var(--tone, var(--ink));
  vector-effect: non-scaling-stroke;
}

.manifest {
  padding-inline: 2px 12px;
  font-size: var(--text-min);
  line-height: 1.05;
  text-align: center;
}

.appended {
  --card-height: var(--bar);
  --card-text: var(--text-min);
  --card-width: 8em;
  position: relative;
  width: max-content;
  min-width: 6rem;
  height: var(--bar);
}

.shelves :global(.flying) {
  z-index: 2;
  box-shadow: 0 3px 6px rgb(0 0 0 / 30%);
}
</style>
