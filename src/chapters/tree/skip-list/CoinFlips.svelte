<script lang="ts">
// The coin flips of an insert. Each decides whether the new node joins one more level.

/** `tossed` runs from 0, when the coin leaves the hand, to 1, when it has landed. */
let { coins }: { coins: readonly { side: string; tossed: number }[] } = $props();

const HALF_TURNS = 3;
</script>

<div class="tosses">
  {#each coins as { side, tossed }, index (index)}
    <p style:visibility={tossed > 0 ? undefined : 'hidden'}>
      <b
        class="ui-center"
        data-part="flips"
        data-flip={tossed === 1 ? side : undefined}
        style:translate="0 {-3 * tossed * (1 - tossed)}rem"
        style:scale="1 {Math.abs(Math.cos(HALF_TURNS * Math.PI * tossed))}"
      >
        {tossed === 1 ? side : ''}
      </b>
      <span class="ui-note">level {index + 1}</span>
    </p>
  {/each}
</div>

<style>
.tosses {
  display: grid;
  grid-template-columns: repeat(3, 2.75rem);
  gap: 1.4cqi;
  font-size: var(--text-min);
  text-align: center;
}

b {
  aspect-ratio: 1;
  border: 3px double var(--ink);
  border-radius: 50%;
  background: var(--band);
}

[data-flip='heads'] {
  color: var(--on-solid);
  background: var(--c-volatile) padding-box;
  border-color: var(--c-volatile);
}
</style>
