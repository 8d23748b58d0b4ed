// Adds a badge to each page in the table of contents that has a solved exercise.
//
// An exercise ID starts with the last segment of its page's URL, so the stored progress is
// sufficient. This script runs on every page and loads no exercise code.

import { PROGRESS_EVENT, PROGRESS_KEY } from '../kit/page/progress-key.ts';

/** Counts solved exercises, keyed by the last segment of the page's URL. */
async function solvedByPage(): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  const text = localStorage.getItem(PROGRESS_KEY);
  if (text === null) return counts;
  const [{ parseProgress }, { pageOf }] = await Promise.all([
    import('../kit/exercise/progress.ts'),
    import('./exercise-pages.ts'),
  ]);
  const parsed = parseProgress(text);
  if (parsed.kind !== 'progress') return counts;
  for (const [id, { solved }] of parsed.progress) {
    const page = pageOf(id);
    if (solved !== undefined) counts.set(page, (counts.get(page) ?? 0) + 1);
  }
  return counts;
}

function sign(count: number): HTMLElement {
  const element = document.createElement('span');
  element.className = 'solved-sign';
  const words = document.createElement('span');
  words.className = 'sr-only';
  words.textContent = `, ${count} solved`;
  element.append(words);
  return element;
}

async function show(): Promise<void> {
  const counts = await solvedByPage();
  for (const link of document.querySelectorAll<HTMLAnchorElement>(
    ':is(.contents, [data-shows-solved]) a[href]:not([href^="#"])',
  )) {
    link.querySelector('.solved-sign')?.remove();
    const path = link.pathname.slice(import.meta.env.BASE_URL.length);
    const count = counts.get(/((?:workshop\/(?:raft\/)?)?[^/]+)\/?$/.exec(path)?.[1] ?? '');
    if (count) link.append(sign(count));
  }
}

async function showIfAllowed(): Promise<void> {
  try {
    await show();
  } catch {
    // Storage is blocked, so there is no progress to show.
  }
}

void showIfAllowed();
addEventListener('storage', showIfAllowed);
document.addEventListener(PROGRESS_EVENT, showIfAllowed);
