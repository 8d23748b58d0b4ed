<script lang="ts">
// The workload controls: presets, and a field for every setting.
import { grouped } from '../../kit/text/format.ts';
import {
  KEY_ORDERS,
  type KeyOrder,
  KNOBS,
  type LoadSettings,
  OPERATIONS,
  type OperationName,
  PRESETS,
} from './load.ts';

interface Props {
  load: LoadSettings;
  /** Disables the fields until hydration, because earlier input would be lost. */
  disabled: boolean;
  onload: (load: LoadSettings) => void;
}
const { load, disabled, onload }: Props = $props();
const id = $props.id();

const NAMES: Record<OperationName, string> = {
  put: 'Puts',
  get: 'Gets',
  scan: 'Scans',
  delete: 'Deletes',
};
const ORDER_NAMES: Record<KeyOrder, string> = {
  uniform: 'uniform',
  zipfian: 'Zipfian (a few hot keys)',
  sequential: 'sequential',
};

const numberIn = (event: Event) => (event.currentTarget as HTMLInputElement).valueAsNumber;

function setShare(name: OperationName, event: Event): void {
  onload({ ...load, mix: { ...load.mix, [name]: numberIn(event) } });
}
</script>

<div class="ui-row" role="group" aria-label="Preset workloads">
  {#each PRESETS as { name, load: preset } (name)}
    <button class="action" type="button" onclick={() => onload({ ...load, ...preset })}>
      {name}
    </button>
  {/each}
</div>
<div class="knobs ui-columns">
  <fieldset class="mix">
    <legend><b>Operation mix (weights)</b></legend>
    {#each OPERATIONS as name (name)}
      <label>
        {NAMES[name]}
        <input
          class="control control-mono"
          type="number"
          inputmode="numeric"
          min="0"
          max="1000"
          value={load.mix[name]}
          {disabled}
          onchange={(event) => setShare(name, event)}
        />
      </label>
    {/each}
  </fieldset>
  <label>
    <b>Key distribution</b>
    <select
      class="control control-mono"
      value={load.order}
      {disabled}
      onchange={(event) => onload({ ...load, order: event.currentTarget.value as KeyOrder })}
    >
      {#each KEY_ORDERS as order (order)}<option value={order}>{ORDER_NAMES[order]}</option>{/each}
    </select>
    <small class="ui-note">How clients choose keys.</small>
  </label>
  {#each KNOBS as { name, label, low, high, unit, doc } (name)}
    <label>
      <span><b>{label}</b>{unit ? `, ${unit}` : ''}</span>
      <input
        class="control control-mono"
        type="number"
        inputmode="numeric"
        min={low}
        max={high}
        value={load[name]}
        {disabled}
        aria-describedby="{id}-{name}"
        onchange={(event) => onload({ ...load, [name]: numberIn(event) })}
      />
      <small class="ui-note" id="{id}-{name}">
        {doc}
        {grouped(low)} to {grouped(high)}.
      </small>
    </label>
  {/each}
</div>

<style>
.knobs {
  margin-top: var(--space-3);
  --column: 9rem;
  --gap: var(--space-3) var(--space-4);
}

.mix {
  display: grid;
  grid-column: span 2;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--space-2);
}

label {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
}
</style>
