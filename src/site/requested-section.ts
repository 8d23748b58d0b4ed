// Marks the section that the reader asked for in the sidebar, if it is too near the end of the page
// to reach the top of the window. Starlight marks only the section that is at the top.

const sections = document.querySelector<HTMLElement & { current: Element }>('starlight-toc');

function markRequested(): void {
  const link = [...(sections?.querySelectorAll('a') ?? [])].find(
    ({ hash }) => hash === location.hash,
  );
  if (!sections || !link) return;
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  const topPx = document.querySelector(':target')?.getBoundingClientRect().top ?? -1;
  if (isAtEnd && topPx >= 0) sections.current = link;
}

void customElements.whenDefined('starlight-toc').then(() => {
  addEventListener('hashchange', markRequested);
  addEventListener('scroll', markRequested);
  // Starlight moves its marker after the scroll event.
  const changes = { attributeFilter: ['aria-current'], subtree: true };
  if (sections) new MutationObserver(markRequested).observe(sections, changes);
});
