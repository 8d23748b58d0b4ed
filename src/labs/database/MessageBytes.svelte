<script lang="ts">
// An annotated hex view of the selected message.

import HexGrid from '../../kit/draw/HexGrid.svelte';
import { describeDatabaseMessage } from '../../kit/engine.ts';
import type { History } from '../../kit/play/history.ts';
import type { DatabaseAction } from '../../kit/worlds/database/actions.ts';
import type { DatabaseScenario } from '../../kit/worlds/database/scenario.ts';
import { bytesOfMessage } from './message-bytes.ts';

interface Props {
  scenario: DatabaseScenario;
  history: History<DatabaseAction>;
  message: number;
  name: string;
}
let { scenario, history, message, name }: Props = $props();

const bytes = $derived(bytesOfMessage(scenario, history, message));
</script>

{#if bytes}
  <HexGrid
    {bytes}
    label="The message {name}"
    spans={describeDatabaseMessage(bytes).children ?? []}
  />
{:else}
  <p>This message was lost as it was sent.</p>
{/if}
