<script lang="ts">
// The SQL lab: an editor, and what the latest statement did on a simulated cluster.

import Figure from '../../kit/ui/Figure.svelte';
import PlanTree from '../../kit/worlds/sql/PlanTree.svelte';
import { type Connection, type RunAction, runAction } from './actions.ts';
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

<Figure {player} question="What does a SQL statement do?" actions="none" source={false}>
  {#snippet stage()}
    <div class="ui-columns" style:--gap="var(--space-4) var(--space-6)">
      <div class="ui-stack" style:--gap="var(--space-6)">
        <Transcript statements={lab.statements} progress={player.progress} />
        <Servers {lab} requests={latest?.requests ?? []} onact={(action) => player.act(action)} />
      </div>
      <KeyRanges {lab} reads={latest?.reads ?? []} />
    </div>
  {/snippet}
  {#snippet controls()}
    <div class="console ui-stack">
      <Guides bind:name={guideName} statements={lab.statements} onrun={runExample} />
      <Editor
        bind:who
        bind:text
        {lab}
        progress={player.progress}
        onrun={() => player.act(runAction(text, who))}
        onfile={(file) => player.importFile(file)}
        onstop={() => player.stop()}
      />
      {#if problem}<p class="problem" role="alert">{problem}</p>{/if}
      <div class="ui-columns">
        <Panel
          title="Result"
          note={outcome?.columns.length ? counted(outcome.rowCount, 'row') : ''}
          height="10.5rem"
        >
          <ResultRows statement={latest} />
        </Panel>
        <div class="ui-stack">
          <Panel title="Plan" height="4.25rem">
            {#if latest?.plan}<PlanTree plan={latest.plan} />{:else}No query plan.{/if}
          </Panel>
          <Panel title="Log" note={counted(latest?.loggedBytes ?? 0, 'byte')} height="7.25rem">
            <LogRecords records={latest?.records ?? []} />
          </Panel>
        </div>
      </div>
    </div>
  {/snippet}
</Figure>

<style>
.console {
  width: 100%;
}

.problem {
  padding: var(--space-2) var(--space-3);
  background: var(--accent-wash);
  overflow-wrap: anywhere;
}
</style>
