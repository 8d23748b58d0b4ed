// The search dialog of overrides/Search.astro. The index loads in a worker when the dialog opens.

import { WorkerClient } from '../../kit/page/worker-client.ts';
import type { Link } from './find.ts';
import type { Calls, Found } from './worker.ts';

/** The number of pages that appear at once. */
const PAGE_COUNT = 5;
const TYPING_MS = 150;
const SEARCH_MS_MAX = 30_000;
const QUERY_LENGTH_MAX = 200;

const find = <E = HTMLElement>(selector: string) =>
  document.querySelector(`site-search ${selector}`) as E;
const button = find<HTMLButtonElement>('> button');
const dialog = find<HTMLDialogElement>('dialog');
const input = find<HTMLInputElement>('input');
const status = find('[role="status"]');
const list = find('ol');
const more = find('.search-more');
const retry = find('.search-retry');

const isApple = /Mac|iPhone|iPad/.test(navigator.userAgent);
const worker = new WorkerClient<Calls>(
  () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }),
);
/** Identifies the latest search. An earlier one is ignored when it ends. */
let latest = 0;
/** The query whose results are on display. */
let shownQuery: string | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Resolves with whether its results are on display. */
async function search(count = PAGE_COUNT): Promise<boolean> {
  clearTimeout(timer);
  const id = ++latest;
  const query = input.value.trim().slice(0, QUERY_LENGTH_MAX);
  if (query !== '' && list.childElementCount === 0) status.textContent = 'Searching…';
  const request = { base: import.meta.env.BASE_URL, query, count };
  const call = () => worker.call('search', request, SEARCH_MS_MAX);
  let found = await call().catch(() => undefined);
  // A new worker downloads the index again, which a deployment may have replaced.
  if (!found && id === latest) {
    worker.stop();
    found = await call().catch(() => undefined);
  }
  if (id !== latest) return false;
  show(query, found);
  return found !== undefined;
}

function show(query: string, found: Found | undefined): void {
  shownQuery = found && query;
  status.textContent = found
    ? summaryOf(query, found)
    : 'Search could not be downloaded. Check your connection and try again, or reload the page.';
  list.replaceChildren(...(found?.pages ?? []).map(itemOf));
  more.hidden = !found || found.pages.length === found.total;
  retry.hidden = found !== undefined;
}

function summaryOf(query: string, { total, correction }: Found): string {
  if (query === '') return '';
  if (total === 0) return `No results for “${query}”.`;
  const count = `${total} ${total === 1 ? 'result' : 'results'}`;
  if (correction === undefined) return `${count} for “${query}”.`;
  return `No results for “${query}”. Showing ${count} for “${correction}”.`;
}

/** Pagefind adds a space after each weighted term, also if punctuation follows it. */
const SPACE_BEFORE_MARK = / (?=[.,;:](\s|$))/g;

function itemOf(links: readonly Link[]): HTMLElement {
  const item = document.createElement('li');
  for (const { url, title, excerpt } of links) {
    const block = document.createElement('div');
    block.className = item.firstChild ? 'pagefind-ui__result-nested' : 'pagefind-ui__result-inner';
    block.innerHTML = `<p><a></a></p><p>${excerpt.replaceAll(SPACE_BEFORE_MARK, '')}</p>`;
    Object.assign(block.querySelector('a') as HTMLElement, { href: url, textContent: title });
    item.append(block);
  }
  return item;
}

/** Down and Up move through the results, and typing returns to the field. */
async function onDialogKey(event: KeyboardEvent): Promise<void> {
  const { key, target, ctrlKey, metaKey } = event;
  if (ctrlKey || metaKey) return;
  const step = { ArrowDown: 1, ArrowUp: -1 }[key];
  const opensFirst = key === 'Enter' && target === input;
  if (step === undefined && !opensFirst) {
    if (key === 'Backspace' || /^\S$/u.test(key)) input.focus();
    return;
  }
  event.preventDefault();
  if (shownQuery !== input.value.trim() && !(await search())) return;
  const stops = [input, ...list.querySelectorAll('a'), ...(more.hidden ? [] : [more])];
  const at = stops.indexOf(document.activeElement as HTMLElement);
  if (step !== undefined) stops.at((at + step) % stops.length)?.focus();
  else if (dialog.open) list.querySelector('a')?.click();
}

function openDialog(): void {
  dialog.showModal();
  input.select();
  document.body.classList.add('is-searching');
  if (shownQuery === undefined) void search();
}

/** On a layout without Latin letters, the shortcut is the key in the place of K. */
function onPageKey(event: KeyboardEvent): void {
  const isK = /^[ -~]$/.test(event.key) ? event.key.toLowerCase() === 'k' : event.code === 'KeyK';
  const isHeld = isApple ? event.metaKey : event.ctrlKey;
  if (!isK || !isHeld || event.shiftKey || event.altKey || event.defaultPrevented) return;
  event.preventDefault();
  if (dialog.open) dialog.close();
  else openDialog();
}

if (isApple) button.querySelector('kbd')?.replaceChildren('⌘ K');
button.disabled = false;
button.addEventListener('click', openDialog);
addEventListener('keydown', onPageKey);
addEventListener('online', () => retry.hidden || search());
input.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(search, TYPING_MS);
});
retry.addEventListener('click', () => {
  input.focus();
  void search();
});
more.addEventListener('click', async () => {
  const count = list.childElementCount;
  if (await search(count + PAGE_COUNT)) list.children[count]?.querySelector('a')?.focus();
});
dialog.addEventListener('keydown', onDialogKey);
dialog.addEventListener('close', () => document.body.classList.remove('is-searching'));
dialog.addEventListener('click', ({ target }) => {
  if (target === dialog || (target as Element).closest('a, .search-close')) dialog.close();
});
