<script lang="ts">
// A figure's caption.
import type { AnyPlayer } from '../play/player.svelte.ts';
import Prose from './Prose.svelte';

let { player }: { player: AnyPlayer } = $props();
</script>

<div class="figure-caption" aria-live={player.isFollowing ? 'off' : 'polite'} aria-atomic="true">
  <Prose text={player.caption} />
</div>
