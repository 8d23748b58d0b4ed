<script lang="ts">
// The page's first figure; PredictCut.svelte shows its answer in it.
import Disk from '../../shared/disk/Disk.svelte';
import { openingPlayer } from './opening-player.svelte.ts';
</script>

<Disk player={openingPlayer} />
