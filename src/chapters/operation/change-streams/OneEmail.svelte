<script lang="ts">
// Exercise: design a consumer that sends exactly one email for each change, wherever it crashes.
import type { Snippet } from 'svelte';
import FigureExercise from '../../../kit/exercise/FigureExercise.svelte';
import { playWith, settingsOf } from '../../../kit/play/settings.ts';
import SelectField from '../../../kit/ui/SelectField.svelte';
import Systems from './Systems.svelte';
import { emails, type TrialAction, trialWith } from './scenario.ts';
import { checkDesign } from './trials.ts';
import { KEYS } from './world.ts';

let { label, children }: { label: string; children?: Snippet } = $props();
</script>

<FigureExercise
  id="change-streams/one-email"
  {label}
  title="Send each email exactly once"
  question="Which design is safe?"
  scenario={emails}
  stageHeight="18rem"
  check={({ history }) => checkDesign(history.actions.at(-1) as TrialAction)}
  hints={[
    'A key can suppress a repeated email, but nothing can recover a skipped one.',
    'A change must get the same key each time that it is delivered, and no two changes may share a key.',
    'Look at commit 2, and compare commits 1 and 3.',
  ]}
  solution={{
    actions: [trialWith('after', 'position and product')],
    message:
      'Save the position last, so that no commit is skipped. The position identifies the commit, and the product identifies the change within it.',
  }}
  actions={(player) => [{ label: 'Run the trials', action: () => playWith(player, {}) }]}
  {children}
>
  {#snippet stage(player)}<Systems {player} />{/snippet}
  {#snippet controls(player)}
    {const { saves, key } = $derived(settingsOf(player))}
    <SelectField
      label="Save the position"
      options={['before', 'after'] as const}
      value={saves}
      textOf={(saves) => (saves === 'before' ? 'first' : 'last')}
      onchoose={(saves) => playWith(player, { saves })}
    />
    <SelectField
      label="Idempotency key"
      options={KEYS}
      value={key}
      onchoose={(key) => playWith(player, { key })}
    />
  {/snippet}
</FigureExercise>
