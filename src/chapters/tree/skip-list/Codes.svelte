<script lang="ts">
// A list of sorted keys, each with the engine's code for how it differs from the previous key.
import { CODES } from './facts.ts';
</script>

<div class="not-content">
  <table class="ui-table ui-mono" aria-label="Keys and their codes">
    <tbody>
      {#each CODES as { key, offset, bytes, code } (key)}
        <tr>
          <td>{key.slice(0, offset)}<mark>{bytes}</mark>{key.slice(offset + bytes.length)}</td>
          <td>from {offset}: “{bytes}”</td>
          <td>{code}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
mark {
  background: var(--f-key);
  font-weight: 700;
  color: var(--f-key-ink);
}
</style>
