<script lang="ts">
// The link from a win to the next challenge or, after the last one, to the list.
import { CHALLENGES, type Challenge } from './challenges.ts';

let { challenge, hasTitle = false }: { challenge: Challenge; hasTitle?: boolean } = $props();

const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');
const next = $derived(CHALLENGES[CHALLENGES.indexOf(challenge) + 1]);
</script>

<a class="action" href="{base}challenges/{next ? `${next.id}/` : ''}">
  {next ? `Next challenge${hasTitle ? `: ${next.title}` : ''}` : 'All challenges'}
</a>

<style>
a {
  font-family: var(--font-ui);
  text-decoration: none;
}
</style>
