<script lang="ts">
// The stage of the opening compaction figure: tables pile up along a key axis and are merged into
// the next level, while a line shows how many of them one read has to check.
import { plural } from '../../../kit/ui/format.ts';
import { type MergeBox, mergeLayout, READ_KEY } from './merge-layout.ts';
import type { SideState } from './projection.ts';
import { SETUP } from './scenario.ts';

let { side }: { side: SideState } = $props();

const { lanes, boxes, rows } = $derived(mergeLayout(side));
const checked = $derived(boxes.filter(({ isChecked }) => isChecked));

const NOTES: Readonly<Record<MergeBox['role'], string>> = {
  live: '',
  input: 'merging',
  pending: 'new',
  replaced: '',
};
</script>

<div class="merge" style:--rows={rows} style:--read={(READ_KEY + 0.5) / SETUP.keys}>
  <p class="read" data-part="read">
    A read of key {READ_KEY} checks up to <b>{plural(checked.length, 'table')}</b>
  </p>
  <div
    class="tree"
    role="img"
    aria-label={side.tree.levels
      .slice(0, lanes.length - 1)
      .map((tables, level) => `Level ${level} has ${plural(tables.length, 'table')}.`)
      .join(' ')}
  >
    {#each lanes as lane (lane.name)}
      <div class="lane" style:--row={lane.row} style:--span={lane.rows}>{lane.name}</div>
    {/each}
    <div class="keys">
      {#each boxes as { number, x, width, row, role } (number)}
        <div
          class="shape box"
          data-concept={role === 'pending' ? 'volatile' : 'durable'}
          data-role={role}
          data-part="table-{number}"
          data-moves
          style:left="{x * 100}%"
          style:width="{width * 100}%"
          style:--row={row}
        >
          <span><i>{'table '}</i>{number}<i>{NOTES[role] && `, ${NOTES[role]}`}</i></span>
        </div>
      {/each}
      <div class="line"></div>
      {#each checked as { number, row } (number)}
        <div class="hit" data-moves style:--row={row}></div>
      {/each}
    </div>
  </div>
  <p class="axis">
    <span>key 0</span><span>keys in sorted order</span><span>{SETUP.keys - 1}</span>
  </p>
</div>

<style>
.merge {
  --names: 4.5rem;
  --pitch: 1.9rem;
  --motion-step: calc(var(--motion-quick) * 3);
}

p {
  margin: 0;
}

.read {
  margin-block-end: var(--space-2);
  text-align: center;
}

.read b {
  font-size: var(--text-h3);
  color: var(--accent);
  white-space: nowrap;
}

.tree {
  position: relative;
  height: calc(var(--rows) * var(--pitch));
}

.lane {
  position: absolute;
  inset-inline: 0;
  top: calc(var(--row) * var(--pitch));
  height: calc(var(--span) * var(--pitch));
  border-block-start: 1px solid var(--line);
  font-size: var(--text-label);
  font-weight: 600;
  line-height: var(--pitch);
}

.keys {
  position: absolute;
  inset: 0 0 0 var(--names);
}

.box {
  position: absolute;
  top: 3px;
  display: flex;
  align-items: center;
  height: calc(var(--pitch) - 5px);
  overflow: hidden;
  container: table / inline-size;
  transform: translateY(calc(var(--row) * var(--pitch)));
  box-shadow: 0 0 0 1px var(--surface);
  font-size: var(--text-label);
  font-weight: 600;
  white-space: nowrap;
}

.box span {
  margin-inline-start: 2px;
  padding-inline: 0.25em;
  line-height: 1.2;
}

i {
  font-style: normal;
}

.box[data-role='input'] {
  background-image: repeating-linear-gradient(
    -45deg,
    transparent 0 5px,
    color-mix(in srgb, var(--surface) 45%, transparent) 5px 7px
  );
}

[data-role='input'] span {
  background: var(--tone);
}

.box[data-role='replaced'] {
  opacity: 0;
}

@container table (width < 7.5rem) {
  i {
    display: none;
  }
}

@container table (width < 1.8rem) {
  .box span {
    display: none;
  }
}

.line,
.hit {
  position: absolute;
  left: calc(var(--read) * 100%);
  background: var(--accent);
}

.line {
  inset-block: -0.4rem 0;
  width: 2px;
  margin-inline-start: -1px;
}

.hit {
  top: calc(var(--pitch) / 2 - 7px);
  width: 15px;
  height: 15px;
  margin-inline-start: -7.5px;
  border: 2px solid var(--surface);
  border-radius: 50%;
  transform: translateY(calc(var(--row) * var(--pitch)));
}

.axis {
  display: flex;
  justify-content: space-between;
  margin-inline-start: var(--names);
  border-block-start: var(--stroke) solid var(--ink);
  font-size: var(--text-label);
  color: var(--ink-soft);
}

@container figure (width < 40rem) {
  .merge {
    --names: 3.2rem;
    --pitch: 1.55rem;
  }
}
</style>
