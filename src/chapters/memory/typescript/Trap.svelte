<script lang="ts">
// A code sample that demonstrates a JavaScript pitfall, with a button that runs it in the page.
import { codeOf } from './trap-source.ts';
import { outputOf, type TrapName } from './traps.ts';

let { name, because }: { name: TrapName; because: string } = $props();

let output: string | undefined = $state();
</script>

<div class="ui-stack trap not-content ui-text" data-trap={name}>
  <pre class="ui-mono" translate="no">{codeOf(name)}</pre>
  <div class="ui-row">
    <button class="action" type="button" onclick={() => (output = outputOf(name))}>Run</button>
    <output class="ui-mono" translate="no">{output ?? 'What does it print?'}</output>
  </div>
  <p hidden={output === undefined}>{because}</p>
</div>

<style>
.trap {
  max-width: var(--measure);
  margin-block: var(--space-4);
  padding: var(--space-3) var(--space-4);
  background: var(--surface);
  border-block: 1px solid var(--line-strong);
}

pre {
  overflow-x: auto;
}

output {
  white-space: pre-wrap;
}
</style>
