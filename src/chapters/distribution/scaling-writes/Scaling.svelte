<script lang="ts">
// Figure: each server's work and the throughput, as servers are added and jobs leave the leader.
import Figure from '../../../kit/ui/Figure.svelte';
import Settings from './Settings.svelte';
import { scaling } from './scenario.ts';
import Workload from './Workload.svelte';
</script>

<Figure scenario={scaling} question="Do more servers help?" storyPresses={5} stageHeight="20rem">
  {#snippet stage(player)}<Workload {player} />{/snippet}
  {#snippet controls(player)}<Settings {player} verb="measure" />{/snippet}
</Figure>
