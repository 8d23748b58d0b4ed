<script lang="ts">
// The workshops' editor in a separate module, so that it loads only when the reader presses Edit.
import { onMount } from 'svelte';
import Editor from '../../runner/Editor.svelte';
import type { KnownName } from '../../runner/known-names.ts';
import type { WrongLine } from '../../runner/line-marks.ts';
import { read } from '../open-engine.ts';

interface Props {
  code: string;
  label: string;
  namesFile: string;
  wrong: WrongLine | undefined;
  onchange: (code: string) => void;
  onrun: () => void;
}
let { code, namesFile, onchange, ...others }: Props = $props();

let editor: ReturnType<typeof Editor>;
let names: readonly KnownName[] = $state.raw([]);

// If the download fails, the editor works without completions.
onMount(async () => {
  names = await read(namesFile)
    .then(JSON.parse)
    .catch(() => []);
});

// On a touch screen, the focus would open a keyboard over the code.
onMount(() => {
  if (matchMedia('(pointer: fine)').matches) editor.focus();
});
</script>

<Editor bind:code={() => code, onchange} {...others} {names} fills bind:this={editor} />
