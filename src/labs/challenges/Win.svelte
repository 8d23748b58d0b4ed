<script lang="ts">
// The announcement of a win, which takes the place of the moves.
import Prose from '../../kit/ui/Prose.svelte';
import Balances from './Balances.svelte';
import type { Challenge } from './challenges.ts';
import NextChallenge from './NextChallenge.svelte';
import type { Finding } from './state.ts';

interface Props {
  challenge: Challenge;
  win: Finding;
  /** Set if the win is from a share link or the solution. */
  isGiven: boolean;
  onresult: () => void;
  onstartover: () => void;
}
let { challenge, win, isGiven, onresult, onstartover }: Props = $props();
</script>

<div class="win">
  <p><Prose text={isGiven ? 'The bank is broken' : 'You broke the bank!'} /></p>
  <Balances {win} />
  <div class="buttons">
    <button class="action" type="button" data-primary onclick={onresult}>See the result</button>
    <NextChallenge {challenge} />
    <button class="action" type="button" onclick={onstartover}>
      <Prose text={isGiven ? 'Try it yourself' : 'Start over'} />
    </button>
  </div>
</div>

<style>
.win {
  display: grid;
  align-content: space-between;
  padding-bottom: var(--space-2);
  border: 3px solid var(--right);
  border-radius: 6px;
}

p {
  padding-block: 2px var(--space-1);
  background: var(--right);
  font-family: var(--font-prose);
  font-size: 1.625rem;
  font-weight: 600;
  line-height: 1.15;
  color: var(--on-solid);
  text-align: center;
}

.win > :global(table) {
  padding-inline: var(--space-1);
}

.buttons {
  display: flex;
  gap: var(--space-1);
  padding-inline: var(--space-2);
}

.win .buttons > :global(.action) {
  flex: auto;
  justify-content: center;
  padding-inline: var(--space-1);
  line-height: 1.1;
  text-align: center;
}
</style>
