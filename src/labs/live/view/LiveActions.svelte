<script lang="ts">
// The actions that apply to the whole cluster.
import type { DatabaseAction } from '../../../kit/worlds/database/actions.ts';
import type { DatabaseState } from '../../../kit/worlds/database/state.ts';
import { leadersOf } from '../../../kit/worlds/projections/cluster.ts';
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

<!-- An unavailable button is not `disabled`, because it would lose the focus when it is pressed. -->
<div class="live-buttons" role="group" aria-label="Actions">
  <button
    class="action kill"
    type="button"
    aria-disabled={leader === undefined}
    onclick={() => leader && act(kill(leader))}
  >
    Kill the leader
  </button>
  {#if setup.spares?.length}
    <button
      class="action"
      type="button"
      aria-disabled={spare === undefined}
      onclick={() => spare && act({ do: 'restart', node: spare })}
    >
      Add a server
    </button>
  {/if}
  {#if !setup.hidesFaults}
    <button
      class="action"
      type="button"
      aria-disabled={!isBroken}
      onclick={() => isBroken && act(...repairs(database, setup))}
    >
      Repair all
    </button>
  {/if}
</div>
