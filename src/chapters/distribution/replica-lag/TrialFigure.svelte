<script lang="ts">
// Figure: one of the chapter's three stories, with a button for each of its variants.
import type { PlayerOf } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import Replicas from './Replicas.svelte';
import { failover, partition, RUN, reload, setUp, type TrialScenario } from './scenario.ts';

const FIGURES = {
  reload: {
    scenario: reload,
    question: 'Does Ann see her own update?',
    variants: {
      'Save and reload': {},
      'Read from the leader': { read: 'leader' },
      'Wait for the log position': { read: 'position' },
    },
  },
  failover: {
    scenario: failover,
    question: 'Does a saved change survive a failover?',
    variants: { 'Save, then crash A': {}, 'Wait for a majority': { replicas: 2 } },
  },
  partition: {
    scenario: partition,
    question: 'What can a server do when it is cut off?',
    variants: { 'C responds at once': {}, 'C checks with A first': { read: 'latest' } },
  },
} as const;

let { story }: { story: keyof typeof FIGURES } = $props();

const { scenario, question, variants } = $derived(FIGURES[story]);

/** Suggests the variant that follows the one whose result is shown. */
function actions(player: PlayerOf<TrialScenario>) {
  const buttons = Object.entries(variants).map(([label, changes]) => ({
    label,
    action: () => player.actInstead([...setUp(scenario, changes), RUN]),
  }));
  const { read, replicas } = player.state.trial;
  const isShown = (changes: object) =>
    Object.values(changes).some((value) => value === read || value === replicas);
  const shown = Math.max(0, Object.values(variants).findIndex(isShown));
  const next = player.cursor === player.length ? shown + 1 : shown;
  const isManual = next === buttons.length; // Step must not return to the faulty variant
  return buttons.map((button, at) => ({ ...button, isSuggested: at === next, isManual }));
}
</script>

<Figure
  {scenario}
  {question}
  storyPresses={Object.keys(variants).length}
  {actions}
  stageHeight={story === 'partition' ? '20rem' : '15rem'}
>
  {#snippet stage({ state, nowTicks })}<Replicas view={state} {nowTicks} />{/snippet}
</Figure>
