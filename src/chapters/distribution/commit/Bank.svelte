<script lang="ts">
// The state of the bank: the coordinators, their log, the balance on each storage server, and the
// total according to the log.
import Server from '../../../kit/draw/Server.svelte';
import ServerRow from '../../../kit/draw/ServerRow.svelte';
import Sums from '../../../kit/ui/Sums.svelte';
import { coordinatorsIn, type DatabaseState, moneyIn } from '../../../kit/worlds/database/state.ts';
import Tape from '../../../kit/worlds/database/Tape.svelte';
import { tapeOf } from '../../../kit/worlds/database/tape.ts';
import { ACCOUNTS, balancesOf, countedIn, transferIn } from './transfer-scenario.ts';

let { state }: { state: DatabaseState } = $props();

/** The number of recent transactions shown above the tape. */
const TRANSACTIONS = 2;

const version = $derived(transferIn(state));
</script>

<div class="ui-stack">
  <ServerRow label="Coordinators">
    {#each coordinatorsIn(state) as { id, machine, role } (id)}
      {@const isDown = machine === 'down'}
      <Server node={id} {isDown} isLeader={!isDown && role === 'leader'}>
        {isDown ? 'crashed' : role}
      </Server>
    {/each}
  </ServerRow>
  <Tape {...tapeOf(state, TRANSACTIONS)} />
  <p class="ui-note">Each line ends at a storage server’s position in the log.</p>
  <ServerRow label="Storage servers">
    {#each ACCOUNTS as { name, key } (key)}
      {#each balancesOf(state, key) as { node, isDown, balance } (node)}
        <Server {node} {isDown}>{name} <b>{balance ?? '–'}</b></Server>
      {/each}
    {/each}
  </ServerRow>
  <div data-part="total">
    <Sums
      sums={{
        'Total in the log': moneyIn(state) ?? '–',
        'read by client m': countedIn(state) ?? '–',
        transfer: version ? `version ${version}` : 'not in the log',
      }}
    />
  </div>
</div>
