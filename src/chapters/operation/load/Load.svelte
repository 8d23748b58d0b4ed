<script lang="ts" module>
import { prepare } from '../../../kit/play/history.ts';
import { load } from './scenario.ts';

await prepare(load);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import type { Curves } from './facts.ts';
import LoadStage from './LoadStage.svelte';

let { curves }: { curves: Curves } = $props();
</script>

<Figure
  scenario={load}
  question="How does latency change as the load increases?"
  stageLabel="Load"
  stageHeight="25rem"
  actions="none"
  source={false}
>
  {#snippet stage(player)}
    <LoadStage {player} {curves} />
  {/snippet}
</Figure>
