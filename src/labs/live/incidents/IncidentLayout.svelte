<script lang="ts">
// Places the panel of an incident above the cluster, or beside it on a wide screen.
import type { Snippet } from 'svelte';
import Lazy from '../../../kit/ui/Lazy.svelte';
import type { DatabaseAction } from '../../../systems/database/actions.ts';
import type { LiveRun } from '../run/live-run.ts';
import type { Incident } from './incidents.ts';

interface Props {
  run: LiveRun;
  /** Undefined in free play. */
  incident: Incident | undefined;
  /** Gives the cluster the whole figure. The panel stays mounted, because it tracks the attempt. */
  isHidden: boolean;
  act: (action: DatabaseAction) => void;
  children: Snippet;
}
let { run, incident, isHidden, act, children }: Props = $props();
</script>

<div class={{ split: incident !== undefined && !isHidden }}>
  {#if incident}
    {#key incident}
      <section class="incident" aria-label="Incident" hidden={isHidden}>
        <Lazy load={() => import('./IncidentPanel.svelte')} props={{ run, incident, act }} />
      </section>
    {/key}
  {/if}
  <div class="cluster">{@render children()}</div>
</div>

<style>
/* The panel generates no box, so its verdict can stick to the screen above the map. */
.split > .incident {
  display: contents;
}

.incident > :global(*) {
  margin: 6px var(--space-3) 0;
}

/* Reserves the panel's height while it loads. */
.incident > :global(:only-child) {
  min-height: 36rem;
}

/* The cluster chooses its layout by the width that is left for it. */
.split > .cluster {
  container: figure / inline-size;
}

@container figure (width >= 48rem) {
  .split {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.05fr);
    padding-top: var(--space-1);
  }

  .split > .incident {
    display: block;
    padding-left: var(--space-1);
  }
}
</style>
