<script lang="ts">
// The lines below the timeline: a preset's rule, and the serial order once both clients have finished.
import { presetOf } from './presets.ts';
import { TRANSACTIONS_MAX, verdictOf } from './serial-order.ts';
import { dataOf, entryOf, isOpen, type LabState } from './state.ts';
import { VALIDATES } from './story.ts';

let { lab }: { lab: LabState } = $props();

const preset = $derived(presetOf(lab.preset));
const verdict = $derived(verdictOf(lab));
// No read can see half of a commit, so the rule ignores one that the servers are still storing.
const inFlight = $derived(lab.transactions.filter(isOpen).map((tx) => entryOf(lab, tx)?.version));
const settled = $derived(lab.versions.filter(({ version }) => !inFlight.includes(version)));
const check = $derived(preset?.check(dataOf(settled), lab.transactions));
const orderText = (names: readonly string[]): string =>
  names.join(', then ') + (names.length === 1 ? ' alone' : '');
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the text can scroll) -->
<div class="outcome scrolls" role="status" tabindex="0" style:--lines={preset ? 4 : 3}>
  {#if preset}
    <p class={check && (check.holds ? 'ui-good' : 'ui-bad')}>
      <b>Rule{check ? (check.holds ? ' holds' : ' broken') : ''}:</b>
      {preset.rule}{check ? ` (${check.evidence})` : ''}.
    </p>
  {/if}
  {#if lab.operationCount === 0 && !preset}
    <p class="ui-soft">
      <b>Put</b> inserts or updates a key. <b>Add</b> increments an integer. <b>Scan</b> reads every key
      that starts with Key, or a range such as a..m.
    </p>
  {:else if !verdict}
    <p class="ui-soft">
      {VALIDATES[lab.isolation]}{lab.isolation === 'read committed'
        ? ', so there are no bands, and no commit aborts.'
        : ', drawn as bands. A commit aborts if a new version begins inside one of its bands.'}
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
    <p>
      If the committed transactions ran one at a time, they would read the same values and leave the
      same data.
    </p>
  {:else}
    <p>Neither client has committed its transaction.</p>
  {/if}
</div>

<style>
.outcome {
  height: calc(var(--lines) * 1lh + var(--space-1));
  padding: 2px var(--space-2);
  box-shadow: 0 -1px var(--line);
}
</style>
