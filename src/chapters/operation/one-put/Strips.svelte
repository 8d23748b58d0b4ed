<script lang="ts" module>
/** One zoom level: a time span and the points in it. */
export interface Zoom {
  readonly label: string;
  readonly ticks: number;
  /** The part that the next level magnifies, as fractions from 0 to 1. */
  readonly magnified?: readonly [from: number, to: number];
  readonly points: readonly Point[];
  /** A duration, drawn from the left edge as a fraction from 0 to 1. */
  readonly bar?: { readonly name: string; readonly to: number };
}

interface Point {
  readonly id: string;
  readonly name: string;
  readonly atTicks: number;
  readonly isCurrent: boolean;
  readonly isFlag: boolean;
}
</script>

<script lang="ts">
// One timeline at three zoom levels. Each strip magnifies part of the strip above it.
let { zooms }: { zooms: readonly Zoom[] } = $props();
</script>

{#each zooms as { label, ticks, magnified, points, bar } (label)}
  <div class="zoom">
    <p class="ui-note">{label}</p>
    <div class="strip">
      {#if magnified}
        <span
          class="part"
          style:left="{magnified[0] * 100}%"
          style:width="{(magnified[1] - magnified[0]) * 100}%"
        ></span>
      {/if}
      {#if bar}<span class="bar" style:width="{bar.to * 100}%">{bar.name}</span>{/if}
      {#each points as { id, name, atTicks, isCurrent, isFlag } (id)}
        <span
          class="point"
          data-current={isCurrent ? '' : undefined}
          data-flag={isFlag ? '' : undefined}
          data-first={atTicks === 0 ? '' : undefined}
          style:left="{(atTicks / ticks) * 100}%"
        >
          <b>{name}</b>
        </span>
      {/each}
    </div>
    {#if magnified}
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <path d="M{magnified[0] * 100} 0L0 10H100L{magnified[1] * 100} 0Z" />
      </svg>
    {/if}
  </div>
{/each}

<style>
.strip {
  position: relative;
  height: 3.1rem;
  border: solid var(--ink);
  border-width: 0 1.5px 1.5px;
}

.part {
  position: absolute;
  inset-block: 0;
  min-width: 3px;
  background: var(--line);
}

.bar {
  position: absolute;
  inset-block: 0.75rem;
  left: 0;
  overflow: hidden;
  padding-inline: var(--space-2);
  background: var(--line);
  font-size: var(--text-label);
  line-height: 1.35rem;
  white-space: nowrap;
}

.point {
  position: absolute;
  bottom: 0;
  width: 1.5px;
  height: 0.5rem;
  background: var(--ink);
}

b {
  position: absolute;
  bottom: 0.55rem;
  left: 0;
  min-width: 1.1rem;
  translate: -50%;
  font-family: var(--font-mono);
  font-size: var(--text-label);
  font-weight: 400;
  line-height: 1.1rem;
  text-align: center;
  white-space: nowrap;
}

/* A point at the left edge has its label to the right instead of centered. */
.point[data-first] b {
  left: 0.3rem;
  translate: 0;
}

/* The flag is raised above the other labels, which can be very close to it. */
.point[data-flag] {
  height: 1.95rem;
}

.point[data-flag] b {
  bottom: 1.95rem;
  left: 0;
  padding-inline: 0.3rem;
  translate: 0;
  background: var(--ink);
  color: var(--ground);
}

.point[data-current]:not([data-flag]) b {
  outline: 2px solid var(--c-current);
}

svg {
  width: 100%;
  height: 0.9rem;
}

path {
  fill: var(--line);
  opacity: 0.6;
}
</style>
