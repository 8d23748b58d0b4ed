<script lang="ts">
// Figure: each connection as the pool and the server see it, and the outcome of each request.
import { Player } from '../../../kit/play/player.svelte.ts';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import type { Outcome } from './pool.ts';
import { pool } from './pool-scenario.ts';

const FIXES = { leak: 'Release in finally', idle: 'Replace idle connections' };

const player = new Player(pool);
const hasFailed = $derived(player.state.outcomes.some(isFailure));
const buttons = $derived([
  {
    label: 'Let requests throw',
    action: () => playWith(player, { trouble: 'leak', isFixed: false }),
  },
  {
    label: 'Wait overnight',
    action: () => playWith(player, { trouble: 'idle', isFixed: false }),
    isSuggested: settingsOf(player).isFixed && settingsOf(player).trouble === 'leak',
  },
  {
    label: FIXES[settingsOf(player).trouble],
    action: () => playWith(player, { isFixed: true }),
    isSuggested: hasFailed,
  },
]);

function isFailure(outcome: Outcome): boolean {
  return outcome === 'timed out' || outcome === 'gone away';
}
</script>

<Figure
  {player}
  question="Why does a pool fail when the database is idle?"
  storyPresses={4}
  stageHeight="15rem"
  actions={() => buttons}
  hasCode={false}
>
  {#snippet stage({ state })}
    <div class="drawing ui-stack">
      <div class="ui-spread"><b>Application’s pool</b><b>Database server</b></div>
      <ol class="ui-stack" data-part="connections" aria-label="Connections">
        {#each state.connections as { isInUse, isOpen }, index (index)}
          <li class="connection" data-in-use={isInUse} data-open={isOpen}>
            <span class="end">{isInUse ? 'in use' : 'free'}</span>
            <span class="wire"></span>
            <span class="end">{isOpen ? 'idle' : 'closed'}</span>
          </li>
        {/each}
      </ol>
      <p class="ui-note">Result of each request</p>
      <ol class="requests ui-cells" aria-label="Requests">
        {#each state.outcomes as outcome, index (index)}
          <li class={['ui-cell ui-center', { 'ui-bad': isFailure(outcome) }]}>
            <b>{outcome}</b>
          </li>
        {/each}
      </ol>
    </div>
  {/snippet}
</Figure>

<style>
.drawing {
  width: min(100%, 28rem);
  margin-inline: auto;
}

ol {
  --gap: var(--space-1);
}

.connection {
  display: flex;
  align-items: center;
}

.end {
  width: 5.5rem;
  border: var(--stroke) solid var(--line-strong);
  border-radius: var(--radius);
  text-align: center;
}

.wire {
  flex: 1;
  border-top: 2px solid var(--line-strong);
}

[data-in-use='true'] .end:first-child {
  background: var(--f-key);
  border-color: var(--f-key-ink);
  font-weight: 700;
}

[data-open='false'] :is(.wire, .end:last-child) {
  border-color: var(--wrong);
  color: var(--wrong);
}

[data-open='false'] .wire {
  border-top-style: dotted;
}

.requests {
  min-height: 2.25rem;
}
</style>
