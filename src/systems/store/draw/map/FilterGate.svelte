<script lang="ts">
// A table's filter, drawn as a gate on the way to its blocks. The bar rises if it answers "maybe".
let { verdict }: { verdict: 'no' | 'maybe' | undefined } = $props();
</script>

<div class="gate">
  <span class={['shape ui-center', verdict]} data-part="filter">filter <b>{verdict}</b></span>
  <i data-moves style:transform="scaleY({verdict === 'maybe' ? 0.15 : 1})"></i>
</div>

<style>
.gate {
  --tone: var(--c-volatile);
  display: grid;
  grid-template: var(--gate-label, 100%) 1fr / 1fr 6px;
  text-align: center;
}

.no {
  background: var(--tone);
  color: var(--on-solid);
}

i {
  grid-row: span 2;
  background: var(--tone);
  transform-origin: top;
}
</style>
