<script lang="ts">
// The opening view of the crash figure. The reader moves a power cut through the run and compares
// the writes that the store had guaranteed with the writes that it recovers.
import { captionOf } from '../../../kit/play/caption.ts';
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import CaptionText from '../../../kit/ui/CaptionText.svelte';
import Icon from '../../../kit/ui/Icon.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { changeDisk, diskOf } from './disk-choice.ts';
import { crashAt } from './outcome.ts';
import PrefixRows from './PrefixRows.svelte';
import { livingWrites } from './projection.ts';
import { crashAnywhere } from './scenario.ts';
import { verdictOf } from './verdict.ts';

let { player }: { player: PlayerOf<typeof crashAnywhere> } = $props();

const KEEPS = [
  ['nothing', 'lost'],
  ['chance', 'random'],
  ['everything', 'kept'],
] as const;

const disk = $derived(diskOf(player));
const writes = $derived(livingWrites(player.stateAt(player.length)));
const outcome = $derived(crashAt(crashAnywhere, player.run, player.cursor, player.state));
const verdict = $derived(verdictOf(outcome, player.state));
const fraction = (cursor: number) => cursor / Math.max(player.length, 1);
const ticks = $derived(
  player.entries.flatMap(({ event, index }) => {
    if (event.type === 'client.write')
      return [{ at: index + 1, label: event.write === 0 ? 'write 1' : String(event.write + 1) }];
    return event.type === 'table.finish' ? [{ at: index + 1, label: 'flush' }] : [];
  }),
);
</script>

<div class="stage">
  <label class="cut">
    <span class="hint">Drag the power cut to any moment of the run</span>
    <span class="track">
      {#each ticks as { at, label } (at)}
        <span class="tick" aria-hidden="true" style:--at={fraction(at)}>{label}</span>
      {/each}
      <input
        type="range"
        min="0"
        max={player.length}
        value={player.cursor}
        aria-valuetext="after {outcome.asked} of {writes.length} writes were submitted"
        oninput={({ currentTarget }) => player.seek(currentTarget.valueAsNumber)}
      />
      <span class="rail" style:transform="translateX({fraction(player.cursor) * 100}%)">
        <span class="handle"><Icon name="crash" size={20} /></span>
      </span>
    </span>
  </label>
  <PrefixRows {writes} before={player.state} {outcome} />
  <p class="verdict" data-verdict={verdict.verdict} role="status">
    <span>
      {#if outcome.survived === undefined}The store detects that durable data is missing and refuses
        to open.{:else}<CaptionText caption={captionOf(verdict.message)} />{/if}
    </span>
  </p>
  <div class="disk">
    <RadioRow
      label="Unsynced data is"
      options={KEEPS}
      value={disk.keeps}
      onchoose={(keeps) => changeDisk(player, { keeps })}
    />
    <button
      class="action"
      type="button"
      data-kind={disk.lies ? undefined : 'fault'}
      onclick={() => changeDisk(player, { lies: !disk.lies })}
    >
      {disk.lies ? 'Use an honest disk' : 'Use a lying disk'}
    </button>
  </div>
</div>

<style>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
}

.cut {
  --handle: 2rem;
}

.hint {
  display: block;
  font-size: var(--text-label);
  font-weight: 600;
  color: var(--c-current);
}

.track {
  position: relative;
  display: block;
  height: 3.125rem;
  contain: size layout;
  background: linear-gradient(var(--line-strong) 0 0) 0 1rem / 100% 3px no-repeat;
}

input {
  position: absolute;
  inset: 0;
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  cursor: ew-resize;
}

.rail {
  position: absolute;
  top: 1px;
  left: 0;
  width: calc(100% - var(--handle));
  pointer-events: none;
}

.handle {
  display: grid;
  place-items: center;
  width: var(--handle);
  height: var(--handle);
  background: var(--c-current);
  border-radius: 50%;
  color: var(--on-solid);
}

input:focus-visible + .rail .handle {
  outline: 2.5px solid var(--ink);
  outline-offset: 2px;
}

.tick {
  position: absolute;
  top: 0.75rem;
  left: calc(var(--handle) / 2 + var(--at) * (100% - var(--handle)));
  padding-top: 1.3rem;
  background: linear-gradient(var(--line-strong) 0 0) 50% 0 / 2px 0.7rem no-repeat;
  font-size: var(--text-min);
  color: var(--ink-soft);
  translate: -50% 0;
}

.verdict {
  min-height: 1.5rem;
  margin: 0;
  padding-block: 0;
  border: 0;
  font-size: 1rem;
}

.disk {
  display: flex;
  gap: var(--space-2);
  align-items: end;
  justify-content: space-between;
}

@container figure (width < 40rem) {
  .verdict {
    min-height: 2lh;
    font-size: var(--text-label);
  }

  .disk .action {
    flex: 0 1 auto;
    gap: 0;
    min-width: 9.5rem;
    padding-inline-end: var(--space-1);
  }

  .disk .action:not([data-kind]) {
    padding-inline-start: var(--space-2);
  }
}

@container figure (width < 22rem) {
  .disk {
    flex-direction: column;
    align-items: stretch;
  }
}
</style>
