<script lang="ts">
// One backend of the comparison: the keys that a scan returns, above the files that hold them.
import Log from '../../../kit/draw/Log.svelte';
import Medium from '../../../kit/draw/Medium.svelte';
import Table from '../../../kit/draw/Table.svelte';
import Prose from '../../../kit/ui/Prose.svelte';
import Card from '../../../systems/store/draw/map/Card.svelte';
import type { Entry } from '../../../systems/store/lsm/state.ts';
import type { Contents } from './side.ts';

interface Props {
  name: string;
  isVolatile: boolean;
  /** Undefined until the database is open. */
  contents: Contents | undefined;
}
let { name, isVolatile, contents }: Props = $props();

const CARDS_MAX = 100;
const DATA_KINDS = ['wal', 'table'];

/** Memory starts empty, but storage may hold keys from an earlier visit. */
const unknown = $derived(contents === undefined && !isVolatile ? 'Not open yet' : undefined);
const files = $derived(contents?.files ?? []);
const dataFiles = $derived(
  DATA_KINDS.flatMap((kind) => files.filter((file) => file.kind === kind).reverse()),
);
</script>

{#snippet cards(entries: readonly Entry[], none: string)}
  <div class="ui-cells">
    {#each entries.slice(0, CARDS_MAX) as entry}
      <Card {entry} />
    {:else}
      <span class="ui-note">{none}</span>
    {/each}
    {#if entries.length > CARDS_MAX}<Prose text="and {entries.length - CARDS_MAX} more" />{/if}
  </div>
{/snippet}

<Medium kind={isVolatile ? 'memory' : 'disk'} {name}>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="backend ui-stack" role="group" aria-label={name} tabindex="0">
    <b class="ui-small">Keys</b>
    <div data-keys>{@render cards(contents?.keys ?? [], unknown ?? 'No keys')}</div>
    <b class="ui-small">Files</b>
    {#each dataFiles as file (`${file.name} ${file.sizeBytes}`)}
      {const note = $derived(`${file.name}, ${file.sizeBytes}\u00a0B`)}
      {#if file.kind === 'wal'}
        <Log part="wal">
          <div><span class="ui-note">{note}</span>{@render cards(file.entries, 'No records')}</div>
        </Log>
      {:else}
        <Table name="Table" {note} concept={isVolatile ? 'volatile' : 'durable'} part="table">
          {@render cards(file.entries, 'No records')}
        </Table>
      {/if}
    {:else}
      <span class="ui-note">{unknown ?? 'The first write creates a log.'}</span>
    {/each}
    <div class="others ui-row">
      {#each files.filter(({ kind }) => !DATA_KINDS.includes(kind)) as file (file.name)}
        <span class={['ui-note', { 'manifest-sheet': file.kind === 'manifest' }]} translate="no">
          {file.name}, {file.sizeBytes} B
        </span>
      {/each}
    </div>
  </div>
</Medium>

<style>
.backend {
  --gap: var(--space-1);
  --card-width: 3.75rem;
  --card-height: 2rem;
  --card-text: var(--text-min);
  min-height: 12rem;
  max-height: 36rem;
  overflow: auto;
}

.others {
  --gap: 0 var(--space-4);
}

.ui-cells {
  align-items: center;
  min-height: var(--card-height);
}
</style>
