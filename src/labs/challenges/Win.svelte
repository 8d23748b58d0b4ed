<script lang="ts">
// The announcement of a win, which takes the place of the moves.
import Balances from './Balances.svelte';
import type { Finding } from './state.ts';

interface Props {
  win: Finding;
  /** Set if the win is from a share link or the solution. */
  isGiven: boolean;
  onresult: () => void;
  onstartover: () => void;
}
let { win, isGiven, onresult, onstartover }: Props = $props();
</script>

<div class="win">
  <p>{isGiven ? 'The bank is broken' : 'You broke the bank!'}</p>
  <Balances {win} />
  <div class="ui-row">
    <button class="action" type="button" data-primary onclick={onresult}>See the result</button>
    <button class="action" type="button" onclick={onstartover}>
      {isGiven ? 'Try it yourself' : 'Start over'}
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
  padding-block: var(--space-1) var(--space-2);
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

.ui-row {
  padding-inline: var(--space-2);
}

.action {
  flex: 1;
  justify-content: center;
}
</style>
