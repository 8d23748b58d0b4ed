<script lang="ts">
// The detailed tab of the manifest figure: every superblock, edit and file, with all the actions.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import StageActions from '../../../kit/ui/StageActions.svelte';
import ManifestStage from './ManifestStage.svelte';
import type { manifest } from './scenario.ts';

let { player }: { player: PlayerOf<typeof manifest> } = $props();
</script>

<ManifestStage {player} />
<StageActions {player} />
