<script lang="ts">
// A figure that steps through a failed run of the reader's cluster.
import type { Replay } from '../judge/replay.ts';
import { describeReplay } from './describe.ts';

interface Props {
  replay: Replay;
  /** The code that was run. */
  code: string;
  /** Called with the line that caused the current event. */
  online: (line: number | undefined) => void;
}
let { replay, code }: Props = $props();
</script>

<pre>{describeReplay(replay, code)}</pre>
