<script lang="ts">
// The actions that apply to the whole cluster.
import LiveButton from '../../../kit/ui/LiveButton.svelte';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import type { DatabaseState } from '../../../systems/database/state.ts';
import { leadersOf } from '../../../systems/raft/projection/state.ts';
import type { LiveSetup } from '../run/setup.ts';
import { kill, repairs, unusedSpares } from './faults.ts';

interface Props {
  state: DatabaseState;
  setup: LiveSetup;
  act: (...actions: DatabaseAction[]) => void;
}
let { state: database, setup, act }: Props = $props();

const leader = $derived(leadersOf(database.cluster)[0]?.id);
const spare = $derived(unusedSpares(database, setup)[0]);
const isBroken = $derived(repairs(database, setup).length > 0);
</script>

<div class="live-actions" role="group" aria-label="Actions">
  <!-- In an incident, killing the leader is only one of the possible remedies. -->
  <LiveButton
    data-primary={setup.hidesFaults ? undefined : ''}
    isAvailable={leader !== undefined}
    onpress={() => leader && act(kill(leader))}
  >
    Kill the leader
  </LiveButton>
  {#if setup.spares?.length}
    <LiveButton
      isAvailable={spare !== undefined}
      onpress={() => spare && act({ do: 'restart', node: spare })}
    >
      Add a server
    </LiveButton>
  {/if}
  {#if !setup.hidesFaults}
    <LiveButton isAvailable={isBroken} onpress={() => act(...repairs(database, setup))}>
      Repair all
    </LiveButton>
  {/if}
</div>
