<script lang="ts">
// The SQL lab: an editor, and what the latest statement did on a simulated cluster.

import Figure from '../../kit/ui/Figure.svelte';
import PlanTree from '../../kit/worlds/sql/PlanTree.svelte';
import type { Connection, RunAction } from './actions.ts';
import { counted } from './counted.ts';
import type { LabEvent } from './events.ts';
import { LabPlayer } from './lab-player.svelte.ts';
import { OPENING_QUERY, SLOW_QUERY } from './sample.ts';
import Editor from './view/Editor.svelte';
import Guides from './view/Guides.svelte';
import KeyRanges from './view/KeyRanges.svelte';
import LogRecords from './view/LogRecords.svelte';
import Panel from './view/Panel.svelte';
import ResultRows from './view/ResultRows.svelte';
import Servers from './view/Servers.svelte';
import Transcript from './view/Transcript.svelte';

interface Props {
  /** The result of `LabCluster.open`, from the site build. Only the worker loads the engine. */
  opening: readonly LabEvent[];
}
let { opening }: Props = $props();

// svelte-ignore state_referenced_locally (the opening never changes)
const player = new LabPlayer(opening);
let guideName = $state(SLOW_QUERY.name);
let who: Connection = $state('A');
let text = $state(OPENING_QUERY);

const lab = $derived(player.state);
const latest = $derived(lab.statements.at(-1));
const outcome = $derived(latest?.outcome);
const problem = $derived(player.problem || lab.notice || lab.missing?.message);

function runExample(action: RunAction): void {
  ({ who, text } = action);
  player.act(action);
}
</script>

<Figure
  scenario={player.scenario}
  {player}
  question="What does a SQL statement read and write?"
  stageLabel="Statement"
  stageHeight="34rem"
  actions="none"
  source={false}
>
  {#snippet stage()}
    <div class="lab">
      <Guides bind:name={guideName} statements={lab.statements} onrun={runExample} />
      <Editor
        bind:who
        bind:text
        {lab}
        progress={player.progress}
        onrun={() => player.act({ do: 'run', who, text })}
        onfile={(file) => player.importFile(file)}
        onstop={() => player.stop()}
      />
      {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
      <Transcript statements={lab.statements} />
      <div class="panels">
        <Panel title="Keys read" note={counted(latest?.keysRead ?? 0, 'key')}>
          <KeyRanges {lab} reads={latest?.reads ?? []} />
        </Panel>
        <Panel title="Servers" note="{Math.round(latest?.elapsedMs ?? 0).toLocaleString('en')} ms">
          <Servers {lab} requests={latest?.requests ?? []} onact={(action) => player.act(action)} />
        </Panel>
        <Panel
          title="Result"
          note={outcome?.columns.length ? counted(outcome.rowCount, 'row') : ''}
        >
          <ResultRows {outcome} />
        </Panel>
        <div class="stack">
          <Panel title="Plan">
            {#if latest?.plan}<PlanTree plan={latest.plan} />{:else}No query plan.{/if}
          </Panel>
          <Panel title="Log" note={counted(latest?.loggedBytes ?? 0, 'byte')}>
            <LogRecords records={latest?.records ?? []} />
          </Panel>
        </div>
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.lab,
.panels,
.stack {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3) var(--space-6);
  align-content: start;
}

.problem {
  margin: 0;
  padding: var(--space-2) var(--space-3);
  background: var(--accent-wash);
  font-size: var(--text-ui);
  overflow-wrap: anywhere;
}

@container figure (width >= 40rem) {
  .panels {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
}
</style>
