<script lang="ts">
// The workshops' editor in a separate module, so that it loads only when the reader presses Edit.
import { onMount } from 'svelte';
import Editor from '../../runner/Editor.svelte';
import type { WrongLine } from '../../runner/line-marks.ts';

interface Props {
  code: string;
  label: string;
  wrong: WrongLine | undefined;
  onchange: (code: string) => void;
  onrun: () => void;
}
let { code, onchange, ...others }: Props = $props();

let editor: ReturnType<typeof Editor>;

// On a touch screen, the focus would open a keyboard over the code.
onMount(() => {
  if (matchMedia('(pointer: fine)').matches) editor.focus();
});
</script>

<Editor bind:code={() => code, onchange} {...others} fills bind:this={editor} />
