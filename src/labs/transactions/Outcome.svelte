<script lang="ts">
// The lines below the timeline: a preset's rule, and the serial order once both clients have finished.
import { presetOf } from './presets.ts';
import { TRANSACTIONS_MAX, verdictOf } from './serial-order.ts';
import { dataOf, entryOf, isOpen, type LabState } from './state.ts';
import { VALIDATES } from './story.ts';
import { follows } from './suggestion.ts';

let { lab }: { lab: LabState } = $props();

const preset = $derived(presetOf(lab.preset));
const verdict = $derived(verdictOf(lab));
// No read can see half of a commit, so the rule ignores one that the servers are still storing.
const inFlight = $derived(lab.transactions.filter(isOpen).map((tx) => entryOf(lab, tx)?.version));
const settled = $derived(lab.versions.filter(({ version }) => !inFlight.includes(version)));
const check = $derived(preset?.check(dataOf(settled), lab.transactions));
const asOf = $derived(
  settled.length < lab.versions.length ? ` at version ${settled.at(-1)?.version}` : '',
);
const differs = $derived(preset?.differsAt?.includes(lab.isolation) && follows(lab, preset));
const orderText = (names: readonly string[]): string =>
  names.join(', then ') + (names.length === 1 ? ' alone' : '');
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the text can scroll) -->
<div class="outcome scrolls" role="status" tabindex="0" style:--lines={preset ? 4 : 3}>
  {#if preset}
    <p class={check && (check.holds ? 'ui-good' : 'ui-bad')}>
      <b>Rule{check ? (check.holds ? ' holds' : ' broken') : ''}:</b>
      {preset.rule}{check ? ` (${check.evidence}${asOf})` : ''}.
    </p>
  {/if}
  {#if lab.operationCount === 0 && !preset}
    <p class="ui-soft">
      Each commit adds a numbered <b>version</b> to the log. <b>Add</b> increments an integer, and
      <b>Scan</b>
      reads a prefix or a range such as a..m. Select the coordinators to crash their leader.
    </p>
  {:else if !verdict}
    <p class="ui-soft">
      {VALIDATES[lab.isolation]}{lab.isolation === 'read committed'
        ? ', so there are no bands, and no commit aborts.'
        : ', drawn as bands from its first read on. A commit aborts if a key in its bands has changed since.'}
    </p>
  {:else if verdict.kind === 'anomaly'}
    <b class="ui-bad">No serial order explains this run. If they ran one at a time:</b>
    {#each verdict.failures as { order, reason }}
      <p><b>{orderText(order)}:</b> {reason}.</p>
    {/each}
  {:else if verdict.kind === 'too many'}
    <p>
      The order of the commits doesn’t explain this run. The lab tries other orders for at most {TRANSACTIONS_MAX}
      overlapping transactions.
    </p>
  {:else if verdict.order.length > 0}
    <b class="ui-good">Serial order: {orderText(verdict.order)}.</b>
    {#if differs}
      <p>
        <b>PostgreSQL would abort Bob</b> at this level.
        <a href="#differences-from-postgresql">See the differences</a>.
      </p>
    {:else}
      <p>
        If the committed transactions ran one at a time, they would read the same values and leave
        the same data.
      </p>{/if}
  {:else}
    <p>Neither client has committed its transaction.</p>
  {/if}
</div>

<style>
a {
  color: var(--accent);
}

.outcome {
  height: calc(var(--lines) * 1lh + var(--space-1));
  padding: 2px var(--space-2);
  box-shadow: 0 -1px var(--line);
}
</style>
