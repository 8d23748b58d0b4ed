<script lang="ts">
// Figure: one of the chapter's three stories, with the setting that changes its outcome.
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Replicas from './Replicas.svelte';
import { failover, partition, RUN, reload, set, settingsIn } from './scenario.ts';

const FIGURES = {
  reload: {
    scenario: reload,
    question: 'Does Ann see her own update?',
    setting: 'read',
    label: 'Read from',
    options: [
      ['follower', 'Follower'],
      ['leader', 'Leader'],
      ['position', 'Caught-up follower'],
    ],
  },
  failover: {
    scenario: failover,
    question: 'Does a saved change survive a failover?',
    setting: 'replicas',
    label: 'Acknowledge when stored on',
    options: [
      [1, 'The leader'],
      [2, 'A majority'],
    ],
  },
  partition: {
    scenario: partition,
    question: 'What can a server do when it is cut off?',
    setting: 'read',
    label: 'On a read, C',
    options: [
      ['follower', 'Responds at once'],
      ['latest', 'Checks with A first'],
    ],
  },
} as const;

let { story }: { story: keyof typeof FIGURES } = $props();

const { scenario, question, setting, label, options } = $derived(FIGURES[story]);
</script>

<Figure {scenario} {question} stageHeight={story === 'partition' ? '23rem' : '17rem'}>
  {#snippet stage({ state, nowTicks })}<Replicas view={state} {nowTicks} />{/snippet}
  {#snippet controls(player)}
    {@const settings = settingsIn(player.run.history.actions)}
    <RadioRow
      {label}
      {options}
      value={settings[setting]}
      onchoose={(value) => player.actInstead([set({ ...settings, [setting]: value }), RUN])}
    />
  {/snippet}
</Figure>
