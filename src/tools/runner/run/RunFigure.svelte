<script lang="ts">
// A figure that steps through a failed run of the reader's program, showing each disk operation and
// console message with the line of code that caused it.
import { onMount } from 'svelte';
import type { EngineEvent, Recorded } from '../../../kit/engine.ts';
import { Player, type PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import FileLanes from '../../../systems/disk/draw/FileLanes.svelte';
import { currentBytes, currentSegment } from '../../../systems/disk/draw/file-lanes.ts';
import { bytesOf, conceptAt } from '../../../systems/disk/projection.ts';
import type { RecordedRun } from '../recorded-run.ts';
import RunOutput from './RunOutput.svelte';
import { scenarioOf } from './scenario.ts';

type RunPlayer = PlayerOf<ReturnType<typeof scenarioOf>>;

interface Props {
  run: RecordedRun;
  /** The code that was run. */
  code: string;
  /** Called with the line that caused the current event. */
  onselectline: (line: number | undefined) => void;
}
let { run, code, onselectline }: Props = $props();

/** With more files than this, the files are drawn smaller. */
const LARGE_FILES_MAX = 2;

// svelte-ignore state_referenced_locally (another run is another figure)
const player: RunPlayer = new Player(scenarioOf(run));
const lines = $derived(code.split('\n'));
const states = Array.from({ length: player.length + 1 }, (_, cursor) => player.stateAt(cursor));
const files = states.map((state) => state.files.files);
const capacityBytes = Math.max(1, ...files.flat().map(({ size }) => size));
const hasPowerCut = states.some((state) => state.files.power === 'off');
const isDense = files.some(({ length }) => length > LARGE_FILES_MAX);

/** The cast is safe because program events name no file, so the drawings ignore them. */
const entryOf = (player: RunPlayer) => player.entry as Recorded<EngineEvent> | undefined;

let place: HTMLElement;

$effect(() => onselectline(player.state.line));
onMount(() => {
  place.scrollIntoView({ block: 'nearest' });
  return () => onselectline(undefined);
});
</script>

<div class="run" bind:this={place}>
  <Figure
    {player}
    question="Where does it go wrong?"
    stageLabel="Files"
    stageHeight="14rem"
    tabs={[{ id: 'bytes', label: 'Bytes', body: bytes }]}
    actions="none"
    isRecording
  >
    {#snippet stage(player)}
      {const { line, files, appendedBy } = $derived(player.state)}
      <p class="source ui-note" data-part="source">
        {#if line !== undefined}
          <span>line {line}</span>
          <code class="ui-mono" data-now={player.entry?.event.line === undefined ? undefined : ''}>
            {lines[line - 1]?.trim()}
          </code>
        {/if}
      </p>
      <div data-part="files">
        <FileLanes
          state={files}
          {capacityBytes}
          {isDense}
          current={currentSegment(files, entryOf(player))}
          label={({ append }) => appendedBy[append] ?? ''}
        />
      </div>
      {#if !hasPowerCut}
        <p class="ui-note">
          The power stays on in this run, so reads also see the bytes that are not durable.
        </p>
      {/if}
    {/snippet}
  </Figure>
  <RunOutput {run} cursor={player.cursor} />
</div>

{#snippet bytes(player: RunPlayer)}
  {const { files, file: name } = $derived(player.state)}
  {const file = $derived(files.files.findLast((one) => one.name === name))}
  {#if file}
    <p class="ui-mono"><b>{file.name}</b></p>
    <Lazy
      load={() => import('../../../kit/draw/HexGrid.svelte')}
      props={{
        bytes: bytesOf(file),
        conceptAt: (offset) => conceptAt(file, offset),
        label: file.name,
        current: currentBytes(file.name, entryOf(player)),
        rowsMax: 8,
      }}
    />
  {:else}
    <p class="ui-note">No file has been used yet.</p>
  {/if}
{/snippet}

<style>
.run :global(.figure) {
  margin-block: var(--space-3) 0;
}

.source {
  display: grid;
  grid-template-columns: min(5.5rem, 20%) minmax(0, 1fr);
  align-items: center;
  min-height: 3.25rem; /* two lines, so that the files rarely move when a line wraps */
  margin: 0 0 var(--space-4);
}

.source code {
  padding: var(--space-1) var(--space-2);
  border-inline-start: 3px solid var(--line);
  font-size: 0.875rem;
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}

.source code[data-now] {
  background: var(--c-current-wash);
  border-color: var(--c-current);
  color: var(--ink);
}
</style>
