<script lang="ts">
// One line that states what a power cut would leave at this moment of an append.
import type { History } from '../../../kit/play/history.ts';
import { plural } from '../../../kit/text/format.ts';
import { AT, forecast, placeAt } from './journey.ts';
import { keptText } from './outcome.ts';
import type { Append } from './projection.ts';
import type { LogAction } from './world.ts';

interface Props {
  history: History<LogAction>;
  /** The index of the append in the history. */
  action: number;
  append: Append;
  position: number;
}
let { history, action, append, position }: Props = $props();

const reached = $derived(placeAt(position));
const record = $derived(append.record);
const earlier = $derived(history.actions.slice(0, action));
const [least, most] = $derived(forecast(earlier, record, reached));
const number = $derived(record.write + 1);
const isAnswered = $derived(position >= AT.acknowledged);
</script>

<p class="forecast ui-note" data-part="forecast">
  If the power fails now, recovery finds
  {#if least >= number}
    <b class="ui-good">{keptText(least, number)}</b>.
  {:else}
    <b>{least < most ? `${least} or ` : ''}{plural(most, 'write')}</b>: write {number}
    <b class="ui-bad">{most >= number ? 'may be lost' : 'is lost'}</b>.
  {/if}
  The client was told <b class={{ 'ui-good': isAnswered }}>{isAnswered ? 'OK' : 'nothing'}</b>.
</p>

<style>
.forecast {
  line-height: 1.15;
  text-wrap: balance;
}

b:not(.ui-good, .ui-bad) {
  color: var(--ink);
}
</style>
