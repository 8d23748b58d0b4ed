<script lang="ts">
// Figure: a sequence diagram of one commit, in which the messages that carry the value are thick.
import Figure from '../../../kit/ui/Figure.svelte';
import { capitalize, grouped } from '../../../kit/ui/format.ts';
import { commitRoute, ROLES } from './route-scenario.ts';
import { LOAD } from './series.ts';
</script>

<Figure
  scenario={commitRoute}
  question="Which servers handle the value?"
  stageHeight="24rem"
  source={false}
>
  {#snippet stage({ state })}
    <div class="diagram">
      {#each ROLES as role, lane (role)}
        <b data-part="role-{lane}" style:grid-column="{2 * lane + 1} / span 2">
          {capitalize(role)}
        </b>
        <i style:grid-column={2 * lane + 2}></i>
      {/each}
      {#each state as { from, to, sizeBytes }, row (row)}
        {@const [start, end] = [ROLES.indexOf(from), ROLES.indexOf(to)]}
        <p
          class="ui-mono"
          class:back={end < start}
          class:value={sizeBytes >= LOAD.valueBytes}
          style:grid-row={row + 2}
          style:grid-column="{2 * start + 2} / {2 * end + 2}"
        >
          <span class="sr-only">{from} to {to}:</span>
          <span>{grouped(sizeBytes)} B</span>
        </p>
      {/each}
    </div>
  {/snippet}
</Figure>

<style>
.diagram {
  display: grid;
  grid-template: 2.5rem repeat(11, 1.7rem) 0.5rem / repeat(12, minmax(0, 1fr));
  font-size: var(--text-min);
  line-height: 1.2;
  text-align: center;
}

b {
  grid-row: 1;
  align-content: center;
  margin-inline: 1px;
  background: var(--band);
  border-radius: var(--radius);
}

i {
  grid-row: 2 / -1;
  border-left: 1px solid var(--line-strong);
}

p {
  --thickness: 1px;
  position: relative;
  align-self: end;
  margin-inline: 0 8px;
  padding-bottom: 3px;
  border-bottom: var(--thickness) solid;
  white-space: nowrap;
}

span {
  background: var(--surface);
}

p::after {
  content: '';
  position: absolute;
  top: calc(100% + var(--thickness) / 2 - 6px);
  left: 100%;
  width: 8px;
  height: 12px;
  background: currentColor;
  clip-path: polygon(0 0, 100% 50%, 0 100%);
}

.back {
  margin-inline: 8px 0;
}

.back::after {
  left: -8px;
  scale: -1 1;
}

.value {
  --thickness: 5px;
  color: var(--f-value-ink);
}
</style>
