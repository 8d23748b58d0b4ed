<script lang="ts">
// Figures: the repair of conflicting logs, the election restriction, and Figure 8 of the Raft paper.

import Figure from '../../../kit/ui/Figure.svelte';
import LogMap from '../../../systems/raft/draw/logs/LogMap.svelte';
import { storyButtons } from '../../../systems/raft/draw/story-buttons.ts';
import Tally from '../../../systems/raft/draw/Tally.svelte';
import { holdersOf, isOldCommitted } from './logs.ts';
import {
  A_CRASHES,
  A_STAYS,
  B_ASKS,
  DIVERGED,
  E_ASKS,
  FAILOVER,
  figureEight,
  HEAL,
  logRepair,
  ON_A_MAJORITY,
  oldLog,
  TWO_BEHIND,
} from './scenario.ts';

const STORIES = {
  repair: {
    scenario: logRepair,
    question: 'How do conflicting logs become identical again?',
    moves: [
      { label: 'Partition and write to A', actions: DIVERGED.slice(0, -1) },
      { label: 'Elect C and write to it', actions: DIVERGED },
      { label: 'Heal the network', actions: [...DIVERGED, HEAL] },
      { label: 'Crash C and heal', actions: [...DIVERGED, FAILOVER] },
    ],
  },
  'old log': {
    scenario: oldLog,
    question: 'Can a server that missed a write be elected?',
    moves: [
      { label: 'Let E ask for votes', actions: [...TWO_BEHIND, E_ASKS] },
      { label: 'Let B ask for votes', actions: [...TWO_BEHIND, E_ASKS, B_ASKS] },
    ],
  },
  'figure 8': {
    scenario: figureEight,
    question: 'Is an entry safe once a majority has it?',
    moves: [
      { label: 'Crash and restart A', actions: ON_A_MAJORITY },
      { label: 'Crash A again', actions: [...ON_A_MAJORITY, A_CRASHES] },
      { label: 'Keep A running', actions: [...ON_A_MAJORITY, A_STAYS] },
    ],
  },
};

let { story }: { story: keyof typeof STORIES } = $props();
const { scenario, question, moves } = $derived(STORIES[story]);
</script>

<Figure
  {scenario}
  {question}
  storyPresses={moves.length}
  stageHeight="20.5rem"
  actions={(player) =>
    player.run.spans.some(({ first, end }) => first < player.cursor && player.cursor < end)
      ? [{ label: 'Continue', action: () => player.play() }]
      : storyButtons(player, moves)}
>
  {#snippet stage(player)}
    {#snippet copies()}
      <Tally
        label="x=old is {isOldCommitted(player.state) ? 'committed' : 'not committed'}"
        counted={holdersOf(player.state)}
        needed={3}
      />
    {/snippet}
    <LogMap {player} columnCount={3} head={story === 'figure 8' ? copies : undefined} />
  {/snippet}
</Figure>
