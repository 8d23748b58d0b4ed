<script lang="ts">
// The saved versions of the reader's code, newest first. Any of them can be restored.
import LinkButton from '../kit/ui/LinkButton.svelte';
import type { Version } from './versions.ts';

interface Props {
  versions: readonly Version[];
  /** The code in the editor. */
  code: string;
  take: (code: string) => void;
}
let { versions, code, take }: Props = $props();

const TONES = { passed: 'ui-good', failed: 'ui-bad', 'not run': 'ui-note' };
const time = new Intl.DateTimeFormat('en-US', { dateStyle: 'medium', timeStyle: 'short' });
</script>

<ol class="ledger" aria-label="Earlier versions">
  {#each versions as version (version)}
    <li class="ui-row" data-outcome={version.outcome}>
      <span>{time.format(version.atMs)}</span>
      <span>step {version.step}</span>
      <span class={['outcome', TONES[version.outcome]]}>{version.outcome}</span>
      {#if version.code === code}
        <span class="ui-note">in the editor</span>
      {:else}
        <LinkButton onclick={() => take(version.code)}>Restore</LinkButton>
      {/if}
    </li>
  {:else}
    <li>Every version that you run is saved here.</li>
  {/each}
</ol>

<style>
ol {
  max-height: 17rem;
  overflow-y: auto;
}

li {
  --gap: 0 var(--space-4);
  min-height: var(--target);
  padding-block: 0;
}

.outcome {
  flex: 1;
}
</style>
