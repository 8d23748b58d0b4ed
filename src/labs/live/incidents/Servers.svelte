<script lang="ts">
// The dashboard of an incident: what each server and the application measured in the last second.
// It is the same for every incident, and highlights nothing, so the diagnosis is the reader's.
import { machineName } from '../../../kit/text/names.ts';
import type { Report } from './incident-driver.ts';

let { report }: { report: Report } = $props();

const servers = $derived(report.servers);
const percent = (fraction: number): string => `${Math.round(100 * fraction)}%`;
</script>

<div class="dashboard" style:--rows={servers.length + 1}>
  <table class="ui-table" aria-label="Servers in the last second">
    <thead>
      <tr>
        <th scope="col">Server</th>
        <th scope="col" class="cpu">CPU</th>
        <th scope="col">sync</th>
        <th scope="col" title="Requests from clients per second">Req/s</th>
        <th scope="col" title="Versions behind the newest server">Lag</th>
        <th scope="col" title="Messages to this server that were lost">Loss</th>
      </tr>
    </thead>
    <tbody>
      {#each servers as { node, isDown, isLeader, cpu, syncMs, requestsPerSecond, lag, loss } (node)}
        <tr>
          <th scope="row">{machineName(node)} <span>{isLeader ? 'leader' : ''}</span></th>
          {#if isDown}
            <td colspan="5">off</td>
          {:else}
            <td class="cpu">
              <i style:scale="{cpu} 1"></i>{percent(cpu)}
            </td>
            <td>
              {syncMs === undefined ? '–' : `${Math.round(syncMs)} ms`}
            </td>
            <td>{requestsPerSecond}</td>
            <td>{lag}</td>
            <td>{percent(loss)}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
  <p>
    Users send <b>{report.demandPerSecond}</b> requests/s. The application attempts
    <b>{report.service.attemptsPerSecond}</b>
    transactions/s, using <b>{report.connectionsInUse}</b> of {report.connections} connections.
  </p>
</div>

<style>
/* The numbers change several times per second, which must not trigger a page layout. */
.dashboard {
  height: calc(var(--rows) * 1.125rem + 2.25rem);
  contain: strict;
  font-size: var(--text-min);
  font-variant-numeric: tabular-nums;
  line-height: 1.25;
}

table {
  table-layout: fixed;
  font-size: inherit;
}

th,
td {
  height: 1.125rem;
  padding: 0;
  text-align: end;
  white-space: nowrap;
}

th:first-child {
  width: 3.5rem;
  text-align: start;
}

th span {
  font-weight: 400;
  color: var(--ink-soft);
}

.cpu {
  position: relative;
  width: 27%;
}

i {
  position: absolute;
  inset: 4px 2.4rem 4px 0;
  background: var(--line-strong);
  transform-origin: left;
}

p {
  margin: 4px 0 0;
  color: var(--ink-soft);
}

b {
  color: var(--ink);
}
</style>
