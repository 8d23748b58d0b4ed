// Checks in any browser that an edit runs, and that it runs apart from the site.

export const EDITABLE_PAGE = 'distribution/election/';

/** An edit that reports its origin, and the result of opening a database, as an exception. */
export const STORAGE_EDIT = `function decideVote() {
  let result = 'opened'; try { indexedDB.open('test'); } catch (error) { result = error.name; }
  throw new Error([self.origin, result].join(' '));
}`;

export const STORAGE_REFUSED = /Exception on line 3\.\s+Error: null SecurityError/;

/**
 * Runs an edit of the page's quoted function, and returns the text of the error. The function is
 * sent to browsers as text, so it must be self-contained.
 */
export async function errorOfEdit(text: string): Promise<string> {
  const find = async (selector: string): Promise<HTMLElement> => {
    for (let waits = 0; waits < 1_200; waits++) {
      const element = document.querySelector<HTMLElement>(selector);
      if (element) return element;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    throw new Error(`${selector} did not appear`);
  };
  (await find('[data-opens-code]')).click();
  const editor = await find('[data-code] .cm-content');
  const isMac = navigator.platform.startsWith('Mac');
  const press = (key: string) =>
    editor.dispatchEvent(new KeyboardEvent('keydown', { key, ctrlKey: !isMac, metaKey: isMac }));
  press('a');
  const paste = new Event('paste', { cancelable: true });
  editor.dispatchEvent(Object.assign(paste, { clipboardData: { getData: () => text } }));
  press('Enter');
  return (await find('[data-report="error"]')).textContent ?? '';
}
