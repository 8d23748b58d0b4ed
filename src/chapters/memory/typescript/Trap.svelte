<script lang="ts">
// A code sample that demonstrates a JavaScript pitfall, with a button that runs it in the page.
import { codeOf, outputOf, type TrapName } from './traps.ts';

let { name, because }: { name: TrapName; because: string } = $props();

let output: string | undefined = $state();
</script>

<div class="trap not-content" data-trap={name}>
  <pre translate="no"><code>{codeOf(name)}</code></pre>
  <div class="run">
    <button class="action" type="button" onclick={() => (output = outputOf(name))}>Run</button>
    <output translate="no">{output ?? 'What does it print?'}</output>
  </div>
  <p class="because" hidden={output === undefined}>{because}</p>
</div>

<style>
.trap {
  max-width: var(--measure);
  margin-block: var(--space-4);
  padding: var(--space-3) var(--space-4);
  background: var(--surface);
  border-block: 1px solid var(--line-strong);
  font-family: var(--font-ui);
  font-size: var(--text-ui);
}

pre {
  margin: 0;
  overflow-x: auto;
}

code,
output {
  font-family: var(--font-mono);
  font-size: 0.8125rem;
  font-variant-ligatures: none;
  line-height: 1.5;
}

.run {
  display: flex;
  align-items: center;
  gap: var(--space-4);
  min-height: 3rem;
  margin-top: var(--space-2);
}

output {
  white-space: pre-wrap;
}

.because {
  margin: var(--space-2) 0 0;
}
</style>
