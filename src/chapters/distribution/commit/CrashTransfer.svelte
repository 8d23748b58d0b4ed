<script lang="ts" module>
// The opening figure of the commit page: money travels from Ann to Bob while servers crash.
import { prepare } from '../../../kit/play/history.ts';
import { crashTransfer } from './crash-scenario.ts';

await prepare(crashTransfer);
</script>

<script lang="ts">
import { Player } from '../../../kit/play/player.svelte.ts';
import Figure from '../../../kit/ui/Figure.svelte';
import CrashStage from './CrashStage.svelte';

const STARTS = [
  { action: { do: 'interrupt' }, kind: 'fault' },
  { action: { do: 'transfer' }, kind: undefined },
] as const;

const player = new Player(crashTransfer);
player.expectInstead([STARTS[0].action]);

const isInterrupted = $derived(player.run.history.actions[0]?.do === 'interrupt');
</script>

<Figure
  {player}
  question="Can a crash during a transfer lose money?"
  stageHeight="21rem"
  actions={() =>
    STARTS.map(({ action, kind }) => ({
      label: crashTransfer.label(action),
      kind,
      isSuggested: isInterrupted && action.do === 'transfer',
      action: () => player.actInstead([action]),
    }))}
>
  {#snippet stage()}<CrashStage {player} />{/snippet}
</Figure>
