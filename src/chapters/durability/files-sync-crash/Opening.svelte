<script lang="ts">
// The page's first figure. PredictCut.svelte also plays its answer here.
import Disk from '../../../kit/worlds/disk/Disk.svelte';
import { openingPlayer } from './opening-player.svelte.ts';
</script>

<Disk player={openingPlayer} isBrief />
