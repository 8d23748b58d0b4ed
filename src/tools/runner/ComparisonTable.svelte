<script lang="ts">
// The measured costs of code that has passed, beside those of the solution.
import type { Comparison } from './harness.ts';

let { comparison }: { comparison: Comparison } = $props();
</script>

<div class="ui-stack" style:margin-block="var(--space-3)" style:max-width="var(--measure)">
  <table class="ui-table">
    <thead>
      <tr>
        <th scope="col">cost</th>
        <th scope="col" class="number">your code</th>
        <th scope="col" class="number">solution</th>
      </tr>
    </thead>
    <tbody>
      {#each comparison.rows as { label, yours, solution } (label)}
        <tr>
          <th scope="row">{label}</th>
          <td class="number">{yours}</td>
          <td class="number">{solution}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#each comparison.method as text (text)}<p class="ui-note">{text}</p>{/each}
</div>
