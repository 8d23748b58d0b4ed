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
const answer = $derived(
  now.versions
    .filter(isFound)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ key, value }) => `${key} ${value}`)
    .join(', '),
);
</script>

<div class="as-of" style:--columns={VERSIONS_MAX} style:--newest={newest}>
  <label for="{uid}-as-of">As of version <b>{at}</b></label>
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
/>
<p class="answer">
  The reader sees <output for="{uid}-as-of">{answer || 'nothing'}</output>.
</p>

<style>
  /* Centers the slider's knob over the column of the selected version. */
  .as-of {
    --knob: 16px;
    --column: calc((100% - 3rem) / var(--columns));
  }

  label {
    display: block;
  }

  b,
  output {
    font-family: var(--font-mono);
  }

  input {
    display: block;
    width: calc(var(--column) * max(var(--newest) - 1, 0) + var(--knob));
    min-height: var(--target);
    margin: 0 0 0 calc(3rem + var(--column) / 2 - var(--knob) / 2);
    accent-color: var(--accent);
  }

  .answer {
    margin: var(--space-3) 0 0;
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
