<script lang="ts">
// A table of each server's current configuration, one row per server. During joint consensus a cell
// has two halves, with the old configuration above the new one.
import { letterOf } from '../../../kit/draw/nodes.ts';
import type { ClusterState } from '../../../kit/worlds/projections/cluster.ts';
import { neededText } from './members.ts';

let { state: cluster }: { state: ClusterState } = $props();

const NOBODY = { voters: [], outgoing: [], learners: [] };
const nodes = $derived(cluster.nodes); // unchanged by most events
const rows = $derived(
  nodes.map(({ id, configuration = NOBODY, role, machine }) => ({
    id,
    configuration,
    leads: role === 'leader' && machine !== 'down',
    needed: neededText(configuration),
  })),
);

type Row = (typeof rows)[number];

function signOf({ configuration }: Row, id: number): 'both' | 'old' | 'new' | 'learner' | 'none' {
  const { voters, outgoing, learners } = configuration;
  const isNew = voters.includes(id);
  if (outgoing.length > 0) {
    const isOld = outgoing.includes(id);
    if (isOld) return isNew ? 'both' : 'old';
    if (isNew) return 'new';
  } else if (isNew) return 'both';
  return learners.includes(id) ? 'learner' : 'none';
}

const SPOKEN = {
  both: 'a voter',
  old: 'a voter in the old configuration',
  new: 'a voter in the new configuration',
  learner: 'a learner',
  none: 'not a member',
} as const;
</script>

<table class="beliefs">
  <caption class="ui-note">Each server’s configuration</caption>
  <thead>
    <tr>
      <th scope="col"><span class="sr-only">Server</span></th>
      {#each rows as { id } (id)}<th scope="col">{letterOf(id)}</th>{/each}
      <th scope="col" class="needed">quorum</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row (row.id)}
      <tr data-leads={row.leads ? '' : undefined}>
        <th scope="row"><span class="node" data-node={row.id}>{letterOf(row.id)}</span></th>
        {#each rows as { id } (id)}
          {@const sign = signOf(row, id)}
          <td>
            <span class="sign" data-sign={sign} data-node={id} role="img" aria-label={SPOKEN[sign]}
            ></span>
          </td>
        {/each}
        <td class="needed">{row.needed}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
.beliefs {
  width: auto;
  min-height: 12rem;
  border-collapse: collapse;
}

caption {
  text-align: start;
}

th,
td {
  padding: 2px var(--space-1);
  border: 0;
  text-align: center;
  font-weight: 400;
}

td.needed {
  min-width: 11.5em; /* fits two majorities, so the columns never shift */
}

.needed {
  padding-inline-start: var(--space-3);
  text-align: start;
  white-space: nowrap;
  color: var(--ink-soft);
}

tr[data-leads] .needed {
  font-weight: 700;
  color: var(--ink);
}

.sign {
  display: block;
  width: 1.25rem;
  height: 1.25rem;
  border: 1px solid var(--line);
}

.sign[data-sign='both'] {
  background: var(--ink-soft);
}

.sign[data-sign='old'] {
  background: linear-gradient(var(--ink-soft) 50%, transparent 50%);
}

.sign[data-sign='new'] {
  background: linear-gradient(transparent 50%, var(--ink-soft) 50%);
}

.sign[data-sign='learner'] {
  border: 2px dotted var(--ink-soft);
}
</style>
