<script lang="ts" module>
// Figure: the disk space that a forgotten reader costs.
import { prepare } from '../../../kit/play/history.ts';
import { bloat, KEPT_MAX, KEYS_WRITTEN, RULES } from './bloat-scenario.ts';

await prepare(bloat);
</script>

<script lang="ts">
import { shortBytes } from '../../../systems/store/draw/level-tree.ts';
import Figure from '../../../kit/ui/Figure.svelte';

const TITLES = { none: 'For comparison', exact: 'FerrisDB’s rule', oldest: 'PostgreSQL’s rule' };
</script>

<Figure scenario={bloat} question="How much space does a forgotten reader cost?" storyPresses={4}>
  {#snippet stage({ state: { versions, bytes, isHeld, isBehind } })}
    <div class="stores" style:--keys={KEYS_WRITTEN}>
      {#each RULES as rule (rule)}
        {const hasReader = $derived(isHeld && rule !== 'none')}
        {const held = $derived(hasReader && isBehind ? KEYS_WRITTEN : 0)}
        {const invisible = $derived(versions[rule] - held - KEYS_WRITTEN)}
        <div data-part={rule}>
          <p><b>{versions[rule]} versions</b></p>
          {#if invisible > 0}<p class="ui-note">{invisible} invisible</p>{/if}
          <p class="ui-note bytes">{shortBytes(bytes[rule])}</p>
          <div class="versions">
            {#each { length: Math.min(versions[rule], KEPT_MAX) }, nth}
              <i class={{ held: nth < held, newest: nth >= held + invisible }}></i>
            {/each}
          </div>
          <p><b>{TITLES[rule]}</b></p>
          <p class={{ reader: hasReader }}>{hasReader ? 'one open reader' : 'no reader'}</p>
        </div>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.stores {
  display: grid;
  grid-template: 19rem / repeat(3, 1fr);
  gap: var(--space-3);
  align-items: end;
  font-size: var(--text-label);
  text-align: center;
}

.versions {
  display: grid;
  grid: auto-flow 7px / repeat(var(--keys), 1fr);
  gap: 1px;
}

i {
  background: var(--line-strong);
}

.held {
  background: var(--c-current);
}

.newest {
  background: var(--x-committed);
}

.reader {
  color: var(--c-current);
}
</style>
