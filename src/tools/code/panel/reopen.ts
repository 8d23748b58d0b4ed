// Reopens the Code panel after the development server reloads the page. The built site omits this
// script (src/build/reload-on-edit.mjs).

const KEY = `ferrisdb:code-panel:${location.pathname}`;

const codeButton = () => document.querySelector<HTMLElement>('.opening-figure .figure-code');

import.meta.hot?.on('vite:beforeFullReload', () => {
  if (codeButton()?.ariaExpanded === 'true') sessionStorage.setItem(KEY, 'open');
});

if (sessionStorage.getItem(KEY)) {
  // The key remains until the figure has loaded, because another edit may reload the page first.
  const island = codeButton()?.closest('astro-island');
  const reopen = () => {
    sessionStorage.removeItem(KEY);
    codeButton()?.click();
  };
  if (island?.hasAttribute('ssr'))
    island.addEventListener('astro:hydrate', () => setTimeout(reopen), { once: true });
  else reopen();
}
