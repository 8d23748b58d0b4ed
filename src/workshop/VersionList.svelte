<script lang="ts">
// The saved versions of the reader's code, newest first. Any of them can be restored.
import type { Version } from './versions.ts';

interface Props {
  versions: readonly Version[];
  /** The code in the editor. */
  code: string;
  take: (code: string) => void;
}
let { versions, code, take }: Props = $props();

const time = new Intl.DateTimeFormat('en-US', { dateStyle: 'medium', timeStyle: 'short' });
</script>

<ol aria-label="Earlier versions">
  {#each versions as version (version)}
    <li data-outcome={version.outcome}>
      <span>{time.format(version.atMs)}</span>
      <span>step {version.step}</span>
      <span class="outcome">{version.outcome}</span>
      {#if version.code === code}
        <span class="here">in the editor</span>
      {:else}
        <button type="button" onclick={() => take(version.code)}>Restore</button>
      {/if}
    </li>
  {:else}
    <li>Every version that you run is saved here.</li>
  {/each}
</ol>

<style>
ol {
  max-height: 17rem;
  margin: 0;
  padding: 0;
  overflow-y: auto;
  border-block: 1px solid var(--line);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
  list-style: none;
}

li {
  display: grid;
  grid-template-columns: 13rem 4.5rem 4.5rem 1fr;
  align-items: center;
  min-height: var(--target);
  padding-inline: var(--space-2);
}

li:nth-child(odd) {
  background: var(--band);
}

[data-outcome='passed'] .outcome {
  color: var(--right);
}

[data-outcome='failed'] .outcome {
  color: var(--wrong);
}

[data-outcome='not run'] .outcome,
.here {
  color: var(--ink-soft);
}

button,
.here {
  justify-self: end;
}

button {
  min-height: var(--target);
  padding: 0;
  background: none;
  border: 0;
  font: inherit;
  color: var(--accent);
  text-decoration: underline;
  text-underline-offset: 0.2em;
  cursor: pointer;
}

@media (width < 40rem) {
  li {
    grid-template-columns: auto auto 1fr;
    gap: 0 var(--space-3);
  }

  li > :first-child {
    grid-column: 1 / -1;
    padding-top: var(--space-2);
  }
}
</style>
