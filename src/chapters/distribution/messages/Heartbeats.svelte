<script lang="ts">
// Figure: C's heartbeats stop, and its peers can't tell why.
import Figure from '../../../kit/ui/Figure.svelte';
import PulseScene from './PulseScene.svelte';
import { messages } from './scenario.ts';
</script>

<Figure scenario={messages} question="If C goes silent, has it crashed?" stageHeight="20rem">
  {#snippet stage({ state, nowTicks })}<PulseScene {state} {nowTicks} />{/snippet}
</Figure>
