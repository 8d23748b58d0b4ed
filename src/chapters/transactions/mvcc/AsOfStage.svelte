<script lang="ts">
// The stage of the snapshot read figure: a slider selects a sequence number, and the versions that
// the engine returns for it are highlighted.
import type { AsOfState } from './as-of.ts';
import VersionGrid from './VersionGrid.svelte';
import { KEYS, VERSIONS_MAX, type Version } from './versions.ts';

let { state: now }: { state: AsOfState } = $props();

const uid = $props.id();
/** The selected sequence number, initially an old one. */
let chosen = $state(4);

const newest = $derived(now.versions.length);
const at = $derived(Math.min(chosen, newest));
const found = $derived(now.found[at - 1] ?? []);
const isFound = ({ sequence }: Version) => found.includes(sequence);

/** Lists the prices that the engine returned at a sequence number. */
function pricesAt(sequence: number): string {
  const prices = now.versions
    .filter((version) => now.found[sequence - 1]?.includes(version.sequence))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ key, value }) => `${key}\u00a0$${value}`);
  return prices.join(', ') || 'nothing';
}
</script>

<div class="as-of" style:--columns={VERSIONS_MAX} style:--newest={newest}>
  <label for="{uid}-as-of">Drag the reader. It started after write <b>{at}</b>.</label>
  <input
    id="{uid}-as-of"
    type="range"
    min={Math.min(1, newest)}
    max={newest}
    step="1"
    value={at}
    disabled={newest === 0}
    onkeydown={(event) => event.stopPropagation()}
    oninput={({ currentTarget }) => (chosen = Number(currentTarget.value))}
  />
</div>
<VersionGrid
  versions={now.versions}
  keys={KEYS}
  columns={VERSIONS_MAX}
  columnsShown={at > 0 ? [{ at, label: 'reader' }] : []}
  isSolid={isFound}
  currency="$"
/>
<dl>
  <dt>This reader sees</dt>
  <dd class="answer"><output for="{uid}-as-of">{pricesAt(at)}</output></dd>
  <dt>A new reader sees</dt>
  <dd>{pricesAt(newest)}</dd>
</dl>

<style>
/* Centers the slider's knob over the column of the selected version. */
.as-of {
  --knob: 16px;
  --column: calc((100% - 3rem) / var(--columns));
}

label {
  display: block;
}

b {
  font-family: var(--font-mono);
}

input {
  display: block;
  width: calc(var(--column) * max(var(--newest) - 1, 0) + var(--knob));
  min-height: var(--target);
  margin: 0 0 0 calc(3rem + var(--column) / 2 - var(--knob) / 2);
  accent-color: var(--accent);
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 0 var(--space-3);
  margin: var(--space-2) 0 0;
}

dt {
  color: var(--ink-soft);
}

dd {
  margin: 0;
}

.answer {
  font-weight: 600;
  color: var(--x-committed);
}

@container figure (width < 40rem) {
  .as-of {
    --column: calc((100% - 2rem) / var(--columns));
  }

  input {
    margin-inline-start: calc(2rem + var(--column) / 2 - var(--knob) / 2);
  }
}
</style>
