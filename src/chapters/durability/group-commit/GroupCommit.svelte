<script lang="ts" module>
// The chapter's opening figure, in which group commit races a store that syncs each write.
import { prepare } from '../../../kit/play/history.ts';
import { groupCommit } from './scenario.ts';

await prepare(groupCommit);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import Lanes from './Lanes.svelte';
import { LOADS, loadUnder, settingsIn } from './scenario.ts';
import type { Load } from './world.ts';

const player = new Player(groupCommit);
const { load } = $derived(settingsIn(player.run.history.actions));
player.expectInstead(loadUnder({}, settingsIn(groupCommit.script).load));

/** Also restores the rules that only a cue can change. */
function start(chosen: Load | undefined): void {
  player.actInstead(loadUnder({}, chosen));
}
</script>

<Figure
  {player}
  question="How many writes can share one sync?"
  actions={() => [
    { action: () => start(load), label: 'Start the race', isSuggested: true },
    ...player.buttons,
  ]}
>
  {#snippet stage()}<Lanes {player} />{/snippet}
  {#snippet controls()}
    <RadioRow
      label="Clients"
      options={LOADS.map(({ clients }) => [clients, String(clients)] as const)}
      value={load.isImport ? undefined : load.clients}
      onchoose={(count) => start(LOADS.find(({ clients }) => clients === count))}
    />
  {/snippet}
</Figure>
