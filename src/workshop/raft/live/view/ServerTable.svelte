<script lang="ts">
// Each server's latest applied entries and saved state.

import { nodeName } from '../../judge/explain/text.ts';
import type { ServerView } from '../run/cluster-view.ts';

let { servers }: { servers: readonly ServerView[] } = $props();
</script>

<table class="ui-table">
  <thead>
    <tr>
      <th scope="col">Server</th><th scope="col">Last applied</th><th scope="col">Saved state</th>
    </tr>
  </thead>
  <tbody>
    {#each servers as { id, applied, saved } (id)}
      {const last = $derived(applied.at(-1))}
      <tr>
        <th scope="row">{nodeName(id)}</th>
        <td><div class="ui-break">{last ? `${last.index}: ${last.text}` : 'nothing'}</div></td>
        <td><div class="ui-break" title={saved}>{saved ?? 'nothing'}</div></td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  table-layout: fixed;
  line-height: 1.25;
}

thead th:nth-child(1) {
  width: 3.5rem;
}

thead th:nth-child(2) {
  width: 30%;
}

/* A fixed height keeps the controls below from moving. */
div {
  height: 3lh;
  contain: strict;
  font-variant-numeric: tabular-nums;
}

@container figure (width >= 48rem) {
  div {
    height: 1lh;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
}
</style>
