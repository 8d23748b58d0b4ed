<script lang="ts">
// The detailed tab of the manifest figure: every superblock, edit and file, with all the actions.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Actions from '../../../kit/ui/Actions.svelte';
import ManifestStage from './ManifestStage.svelte';
import type { manifest } from './scenario.ts';

let { player }: { player: PlayerOf<typeof manifest> } = $props();
</script>

<ManifestStage {player} />
<Actions {player} />
