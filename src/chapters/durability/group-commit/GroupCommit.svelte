<script lang="ts">
// The chapter's opening figure, which shows writes sharing syncs. The second tab has every setting.
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import FunnelStage from './FunnelStage.svelte';
import Settings from './Settings.svelte';
import { groupCommit, LOADS, loadUnder, RULES } from './scenario.ts';
import { loadOf, rulesOf } from './settings.ts';

const player = new Player(groupCommit);
const rules = $derived(rulesOf(player));
const load = $derived(loadOf(player) ?? {});
const isOn = $derived(rules.groupMax > 1);

const toggle = $derived({
  action: () =>
    player.actInstead(loadUnder({ ...rules, groupMax: isOn ? 1 : RULES.groupMax }, load)),
  label: `Turn ${isOn ? 'off' : 'on'} group commit`,
});

function resize(clients: number): void {
  player.actInstead(loadUnder(rules, LOADS.find((each) => each.clients === clients) ?? load));
}
</script>

<Figure
  {player}
  question="How many writes can share one sync?"
  stageLabel="Groups"
  actions={(_, tab) => (tab === 'stage' ? [toggle] : player.buttons)}
  tabs={[{ id: 'settings', label: 'Settings', body: withPercentiles }]}
>
  {#snippet stage()}<FunnelStage {player} />{/snippet}
  {#snippet controls(_, tab)}
    {#if tab === 'stage'}
      <RadioRow
        label="Clients"
        options={LOADS.map(({ clients }) => [clients, String(clients)] as const)}
        value={loadOf(player)?.clients}
        onchoose={resize}
      />
    {:else}
      <Settings {player} />
    {/if}
  {/snippet}
</Figure>

{#snippet withPercentiles()}<FunnelStage {player} showsPercentiles />{/snippet}
