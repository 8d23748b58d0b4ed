<script lang="ts">
// Selects the language that is shown next to TypeScript.
import RadioRow from '../../../kit/ui/RadioRow.svelte';
import { choice } from './language.svelte.ts';
import { LANGUAGES } from './listing.ts';
</script>

<RadioRow
  label="Language"
  options={LANGUAGES.map((name) => [name, name] as const)}
  value={choice.language}
  onchoose={(name) => (choice.language = name)}
/>
