// Keeps the caret and the selection of the focused field while its island hydrates. Svelte removes a
// field's default value and assigns the text again, which moves the caret of an unedited field to the
// end. The reader's next key would then be appended, instead of replacing the selected text.

export async function keepingSelection(
  island: Element,
  hydrate: () => Promise<void>,
): Promise<void> {
  // A number field has no selection API, but after any assignment, an input ignores its default.
  const input = island.querySelector<HTMLInputElement>('input:focus:read-write');
  if (input && input.value === input.defaultValue) input.value = input.defaultValue;

  // In a text area, Svelte would mistake that assignment for an edit, and replace a saved draft.
  const area = island.querySelector<HTMLTextAreaElement>('textarea:focus');
  if (!area) return hydrate();
  const { value, selectionStart, selectionEnd, selectionDirection } = area;
  await hydrate();
  if (area.value === value)
    area.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
}
