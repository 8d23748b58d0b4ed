<script lang="ts" module>
// The opening figure of the commit page: money travels from Ann to Bob while servers crash.
import { prepare } from '../../../kit/play/history.ts';
import { crashTransfer } from './crash-scenario.ts';

await prepare(crashTransfer);
</script>

<script lang="ts">
import Figure from '../../../kit/ui/Figure.svelte';
import CrashStage from './CrashStage.svelte';

const STARTS = [
  { action: { do: 'interrupt' }, kind: 'fault' },
  { action: { do: 'transfer' }, kind: undefined },
] as const;
</script>

<Figure
  scenario={crashTransfer}
  question="Can a crash during a transfer lose money?"
  stageHeight="23rem"
  actions={(player) =>
    STARTS.map(({ action, kind }) => ({
      label: crashTransfer.label(action),
      kind,
      action: () => player.actInstead([action]),
    }))}
>
  {#snippet stage(player)}<CrashStage {player} />{/snippet}
</Figure>
