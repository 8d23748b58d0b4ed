<script lang="ts">
// The ten phases of a put, which link to other figures, and their timeline at three zoom levels.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { keyedLink, type PieceLink } from './keyed-link.ts';
import { PIECES, type PieceId } from './pieces.ts';
import Strips, { type Zoom } from './Strips.svelte';
import { FIRST_KEY, type PutScenario } from './scenario.ts';
import Thumbnail from './Thumbnail.svelte';

interface Props {
  player: PlayerOf<PutScenario>;
  links: Readonly<Record<PieceId, PieceLink>>;
  /** The measured time of one memtable insert. */
  insertUs: number;
}
let { player, links, insertUs }: Props = $props();

const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');
const SECOND = 1_000_000;
const FIRST_TICKS = 5_000;

const now = $derived(player.state);
const key = $derived(now.key || FIRST_KEY);

const points = $derived(
  PIECES.flatMap(({ id }, index) => {
    const atTicks = now.began[id];
    if (atTicks === undefined) return [];
    const isFlag = id === 'done';
    const name = isFlag ? 'ack' : String(index + 1);
    return [{ id, name, atTicks, isFlag, isCurrent: now.current === id }];
  }),
);
const late = $derived(points.filter(({ atTicks, isFlag }) => isFlag || atTicks > FIRST_TICKS));
/** The early points. Phases that begin at the same time share one point. */
const early = $derived(
  points.flatMap((point) => {
    const same = points.filter(({ atTicks }) => atTicks === point.atTicks);
    if (point.atTicks > FIRST_TICKS || same[0] !== point) return [];
    const isCurrent = same.some((one) => one.isCurrent);
    return [{ ...point, isCurrent, name: same.map(({ name }) => name).join(', ') }];
  }),
);
/** The position that the third strip magnifies, estimated until the put reaches the memtable. */
const inserted = $derived(now.began.memtable ?? FIRST_TICKS * 0.68);

/** The last strip is scaled to the measurement, so the bar always fits. */
const insertScaleUs = $derived(Math.max(2, Math.ceil(insertUs)));

const zooms: readonly Zoom[] = $derived([
  { label: 'one second', ticks: SECOND, magnified: [0, FIRST_TICKS / SECOND], points: late },
  {
    label: 'the first 5 milliseconds',
    ticks: FIRST_TICKS,
    points: early,
    magnified: [inserted / FIRST_TICKS, inserted / FIRST_TICKS],
  },
  {
    label: `${insertScaleUs} microseconds`,
    ticks: insertScaleUs,
    points: [],
    bar: { name: `memtable insert: ${insertUs.toFixed(1)} µs`, to: insertUs / insertScaleUs },
  },
]);
</script>

<ol>
  {#each PIECES as { id, label }, index (id)}
    {@const at = now.began[id]}
    <li
      data-piece={id}
      data-begun={at === undefined ? undefined : ''}
      data-current={now.current === id ? '' : undefined}
    >
      <a href={base + keyedLink(links[id], key)}>
        <Thumbnail piece={id} {key} />
        <span>{index + 1}. {label}</span>
        <small class="ui-note">{at === undefined ? '…' : msText(at)}</small>
      </a>
    </li>
  {/each}
</ol>
<Strips {zooms} />

<style>
ol {
  display: grid;
  grid-template-columns: repeat(5, 1fr);
  gap: var(--space-2);
  margin-block-end: var(--space-3);
}

li {
  border: 1px dashed var(--line-strong);
}

li[data-begun] {
  border-style: solid;
}

li[data-current] {
  outline: 2px solid var(--c-current);
}

a {
  display: grid;
  grid-template-columns: 1fr auto;
  gap: 0 var(--space-1);
  align-items: center;
  height: 100%;
  min-height: var(--target);
  line-height: 1.25;
  padding: var(--space-1) var(--space-2);
  color: inherit;
  text-decoration: none;
}

a:hover span {
  text-decoration: underline;
}

a :global(svg) {
  grid-column: 1 / -1;
}

@container figure (width < 44rem) {
  ol {
    grid-template-columns: 1fr 1fr;
    gap: var(--space-1);
  }

  a :global(svg) {
    display: none;
  }
}
</style>
