<svelte:options css="injected" />

<script lang="ts">
// The call that the current step names: its function, its server, and the lines that ran.

import type { AnyScenario } from '../../../kit/play/scenario.ts';
import { nameOf } from '../../../kit/text/nodes.ts';
import Prose from '../../../kit/ui/Prose.svelte';
import FunctionName from './FunctionName.svelte';
import Rows from './Rows.svelte';
import { rowsOf } from './rows.ts';
import type { ShownCode } from './step-calls.svelte.ts';

interface Props {
  scenario: AnyScenario;
  shown: ShownCode;
  isStale: boolean;
  /** The function's text before the reader's edit, if there is one. */
  original: string | undefined;
}
let { scenario, shown, isStale, original }: Props = $props();

const { source, call, note } = $derived(shown);
</script>

<FunctionName name={source}>
  {#if call?.node}
    <span class="server" data-node={call.node}>on {(scenario.nodeName ?? nameOf)(call.node)}</span>
  {/if}
</FunctionName>
<p class="note ui-note"><Prose text={note} /></p>
{#if source}
  <Rows rows={rowsOf(source, call, original)} label="Source of {source.symbol}" {isStale} />
{/if}

<style>
.server {
  font-weight: 600;
  white-space: nowrap;
  color: var(--tone);
}

.note {
  flex: none;
  padding: var(--space-1) var(--figure-pad);
}
</style>
