// Helpers that operate the code editor of an exercise as a reader would.

import { expect, type Locator } from '@playwright/test';

export const editorOf = (exercise: Locator): Locator =>
  exercise.getByRole('textbox', { name: 'Your code' });

/** Writes code into the editor in place of what is there; the focus stays in it. */
export async function writeCode(exercise: Locator, code: string): Promise<void> {
  await editorOf(exercise).focus();
  await expect(exercise.locator('.cm-content')).toBeFocused();
  const { keyboard } = exercise.page();
  await keyboard.press('ControlOrMeta+A');
  await keyboard.insertText(code);
}
