<script lang="ts">
// The drawing of the memtable figure. It places every part by layout.ts, and inside a step, between
// its places before and after the step.
import { easeCubicInOut, easeLinear, interpolateNumber, interpolateObject } from 'd3';
import { hueOf } from '../../../kit/draw/lsm/layout.ts';
import Medium from '../../../kit/draw/Medium.svelte';
import { ramp } from '../../../kit/draw/ramp.ts';
import Table from '../../../kit/draw/Table.svelte';
import { capitalize } from '../../../kit/ui/format.ts';
import type { Row } from '../../../kit/worlds/store/tables.ts';
import FlushLog from './FlushLog.svelte';
import { BAR, type Box, HEIGHT, layoutOf, logGroupsOf } from './layout.ts';
import { isHidden, type MemtableState } from './projection.ts';
import { COPY_LEAD, EFFECT_AT, type Phase, type Scene } from './scene.ts';
import { answerOf, linksOf, type Shelf, shelvesOf, tileId } from './shelves.ts';
import { filesText, keyText, rowText } from './words.ts';

let { scene, hasLogs = true }: { scene: Scene; hasLogs?: boolean } = $props();

/** The part of a step in which the existing parts move to their new places. */
const MOVES: Record<string, number[]> = { Copy: [0, COPY_LEAD], 'Delete log': [0.3, 0.55] };

/** All but the narrowest drawings scale one layout, so they match the build's, which has no width. */
let measured = $state(0);
const width = $derived(Math.min(1.1 * measured || Infinity, hasLogs ? 334 : 300));
const { state: now, copied, passed = Infinity, motion } = $derived(scene);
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

/** An entry travels to a table from the frozen memtable, and to the memtable from the log. */
function travelOf(shelf: Shelf, row: Row): { box: Box; part: number } {
  const box = boxOf(tileId(shelf, row));
  if (shelf === written && frozen && !isFolded(frozen))
    return { box: mix(boxOf(tileId(frozen, row)), box, turnOf(row)), part: turnOf(row) };
  if (shelf !== all[0] || !motion?.step.focus.includes(partOf(row))) return { box, part: 1 };
  const [log, part] = [boxOf(`log ${now.logs.at(-1)?.number}`), during(phase, [0.2, 1])];
  return { box: mix({ ...log, x: log.x + 50, width: box.width }, box, part), part };
}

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
const listed = $derived([
  ...now.tables.flatMap(({ number, isInManifest }) => (isInManifest ? `table ${number}` : [])),
  ...now.logs.flatMap(({ number }) => (number < now.firstLog ? [] : `log ${number}`)),
]);
/** The manifest appears when the first flush edits it. */
const hasManifest = $derived(hasLogs && (isSwitching || listed[0]?.startsWith('table')));
const opacity = $derived(now.tables[1] ? 1 : during('Switch', [0, 0.2]));

const middleOf = (id: string) =>
  boxOf(id).y + (id.startsWith('table') ? BAR : boxOf(id).height) / 2;
const swings = (id: string) => isSwitching && id === `log ${logs[0]?.[0]?.number}`;

/** Returns the manifest's arrow to a live file. The switch moves the old log's to the table. */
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
const hasLinks = $derived(hasLogs && !now.lookup && phase !== 'Delete');
const links = $derived(hasLinks ? linksOf(open.filter((shelf) => shelf !== written)) : []);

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
  bind:clientWidth={measured}
>
  <div style={styleOf(boxOf('memory'))}><Medium kind="memory" isOff={now.isOff} /></div>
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
    >
      <Table name={capitalize(id)} note={noteOf(shelf)} {concept} {part} {...body} />
    </div>
    {#if phase === 'Sync' && shelf === written && concept === 'volatile'}
      {const left = $derived(1 - during(phase, [0, EFFECT_AT['Sync']!], easeLinear))}
      <div style="{styleOf(boxOf(id))}; z-index: 1" style:clip-path="inset(0 {100 * left}% 0 0)">
        <Table name={capitalize(id)} note={noteOf(shelf)} {...body} />
      </div>
    {/if}
  {/each}
  {#each logs as group, nth (group[0]?.number)}
    {const id = $derived(`log ${group[0]?.number}`)}
    <div style={styleOf(boxOf(id))} style:opacity={opacityOf(id)}>
      <FlushLog
        logs={group}
        part={nth < logs.length - 1 ? 'old-log' : 'log'}
        widthPx={boxOf(id).width}
        deleted={now.logs.includes(group[0]!) ? 0 : during('Delete log', [0.5, 0.95], easeLinear)}
      />
    </div>
  {/each}
  <svg class="ui-overlay" viewBox="0 0 {width} {HEIGHT}" preserveAspectRatio="none">
    {#each hasManifest ? listed.filter((id) => boxes.has(id)) : [] as id (id)}
      <path data-concept="durable" d={arrowTo(id)} stroke-width={swings(id) ? 4 : 2} {opacity} />
    {/each}
    {#each links as link (link.to)}
      <path class="link" d={linkOf(boxOf(link.from), boxOf(link.to))} stroke-width="2" />
    {/each}
  </svg>
  {#if hasManifest}
    <div style={styleOf(boxOf('manifest'))} style:opacity>
      <p class="manifest shape ui-center" data-concept="durable" data-part="manifest">
        <span><b>Manifest</b>, the list of live files</span>{filesText(listed)}
      </p>
    </div>
  {/if}
  {#each open as shelf (shelf.id)}
    {#each rowsOf(shelf) as row (row.sequence)}
      {const { box, part } = $derived(travelOf(shelf, row))}
      <span
        class={[
          'card entry-card',
          {
            tombstone: row.value === null,
            low: box.height < 29,
            flying: part < 1,
            skipped: shelf === frozen && skipped.includes(row),
          },
        ]}
        data-part={partOf(row)}
        data-action={hasLogs && !now.isOff
          ? JSON.stringify({ do: 'get', key: row.key })
          : undefined}
        data-concept={shelf.concept}
        data-hidden={isHidden(now, row) ? '' : undefined}
        style={styleOf(box)}
        style:--hue={hueOf(row.key)}
        style:opacity={part > 0 ? opacityOf(shelf.id) : 0}
      >
        <b>{keyText(row)}</b>
        <span class={{ value: row.value !== null }}>{row.value ?? 'deleted'}</span>
      </span>
    {/each}
  {/each}
</div>

<style>
.shelves {
  container-type: size;
  line-height: 1.15;
  position: relative;
  height: min(21.25rem + var(--stage-spare) / 2, var(--stage-room, 100rem) - 1.125rem);

  & > * {
    position: absolute;
  }

  & :global(:is(.medium, .table, .manifest)) {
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

  & :global(.keys) {
    height: calc(100% - var(--bar));
    padding: 0;
  }
}

.shelves :global(:is(.table > p > span, .ui-cell > *, .card > b)) {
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
  border-radius: var(--radius);
  font-size: var(--text-min);
  text-align: center;
}

.card {
  display: flex;
  gap: 0 0.3em;
  align-items: center;
  justify-content: center;
  font-size: var(--text-ui);
}

.value::before {
  content: '=\a0';
}

.card[data-hidden] {
  --fill: var(--band);
  --edge: var(--line-strong);
  text-decoration: line-through;
}

.flying {
  z-index: 2;
  box-shadow: 0 3px 6px rgb(0 0 0 / 30%);
}

.skipped {
  background: none;
  border: 1px dashed var(--ink-soft);
  color: var(--ink-soft);
}

@container (width < 30rem) {
  .card:not(.low) {
    flex-direction: column;
    font-size: var(--text-label);
  }

  .low {
    font-size: var(--text-min);
  }

  .low .value::before {
    content: none;
  }
}
</style>
