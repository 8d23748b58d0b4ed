<svelte:options css="injected" />

<script lang="ts">
// One call of the current step: its function, its server, the lines that ran, and a menu of the
// step's other calls.
import { nameOf } from '../../draw/nodes.ts';
import type { AnyScenario } from '../../play/scenario.ts';
import type { Editable } from '../protocol.ts';
import FunctionName from './FunctionName.svelte';
import Rows from './Rows.svelte';
import { rowsOf } from './rows.ts';
import type { Answer, SourcedCall } from './step-calls.svelte.ts';

interface Props {
  scenario: AnyScenario;
  answer: Answer;
  isStale: boolean;
  /** The original of the function, if the answer is from an edited engine. */
  original: Editable | undefined;
}
let { scenario, answer, isStale, original }: Props = $props();

const { calls, earlier, preferred, problem, question } = $derived(answer);
const isEdited = ({ path, symbol }: { path: string; symbol: string }): boolean =>
  path === original?.path && symbol === original.symbol;

/** An edited function stays on display in the steps that do not call it. */
let chosen = $derived(original ? answer.calls.findIndex(isEdited) : 0);
const call = $derived(calls[chosen]);
const source = $derived(call?.source ?? preferred);

const serverOf = (node: number): string => scenario.nodeName?.(node) ?? nameOf(node);
const labelOf = ({ symbol, node }: SourcedCall): string =>
  node === 0 ? symbol : `${symbol} on ${serverOf(node)}`;

const note = $derived.by(() => {
  if (problem) return problem;
  if (question.end === 0) return 'Press a button in the figure, or Step, to see which lines run.';
  if (!call && earlier) return 'The marked lines ran in an earlier step.';
  if (calls.length === 0) return 'This step ran none of the engine’s core code.';
  return call
    ? 'The marked lines ran in this step.'
    : 'This step did not call the edited function.';
});
</script>

<FunctionName name={source}>
  {#if call?.node}<span class="server" data-node={call.node}>on {serverOf(call.node)}</span>{/if}
</FunctionName>
<div class="calls">
  <p class="ui-note">{note}</p>
  {#if calls.length > (call ? 1 : 0)}
    <select class="control" aria-label="Calls in this step" bind:value={chosen}>
      {#if !call}<option value={-1}>Calls in this step</option>{/if}
      {#each calls as one, index (index)}
        <option value={index}>{index + 1} of {calls.length}: {labelOf(one)}</option>
      {/each}
    </select>
  {/if}
</div>
<Rows
  rows={source
    ? rowsOf(source, call ?? earlier, isEdited(source) ? original?.text : undefined)
    : []}
  label="Source of {source?.symbol ?? 'the engine'}"
  {isStale}
/>

<style>
.server {
  font-weight: 600;
  white-space: nowrap;
  color: var(--tone);
}

.calls {
  display: flex;
  flex: none;
  gap: var(--space-3);
  align-items: center;
  justify-content: space-between;
  min-height: calc(var(--target) + var(--space-2));
  padding-inline: var(--figure-pad);
  line-height: 1.2;
}

select {
  flex: none;
  width: min(22rem, 58%);
  font-size: var(--text-label);
  text-overflow: ellipsis;
}
</style>
