<script lang="ts">
// Renders a caption with its concept styles. The markup must not add white space between parts.
import { type Caption, partText } from '../play/caption.ts';

let { caption }: { caption: Caption } = $props();
</script>

{#each caption as part, index (index)}{#if typeof part === 'string'}{part}{:else if 'code' in part}<code>
      {part.code}
    </code>{:else if 'field' in part}<span class="field" data-field={part.field}>
      {part.text}
    </span>{:else}<span class="concept" data-concept={part.concept}>
      {partText(part)}
    </span>{/if}{/each}
