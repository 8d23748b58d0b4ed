// Svelte hydrates only the nodes that the build wrote. If a browser has translated them, it replaces
// the whole island, and with it the button that the reader pressed (docs/decisions/0068).

/** Starts to record changes to an island's nodes, and returns a function that reverts them. */
export function watchTranslation(island: HTMLElement): () => void {
  const records: MutationRecord[] = [];
  const observer = new MutationObserver((added) => records.push(...added));
  observer.observe(island, { subtree: true, childList: true, characterDataOldValue: true });
  return () => {
    const changes = [...records.splice(0), ...observer.takeRecords()].reverse();
    observer.disconnect();
    const focused = document.activeElement as HTMLElement | null;
    for (const { type, target, oldValue, addedNodes, removedNodes, nextSibling } of changes) {
      if (type === 'characterData') target.nodeValue = oldValue;
      for (const node of addedNodes) (node as ChildNode).remove();
      for (const node of removedNodes) target.insertBefore(node, nextSibling);
    }
    // A translator may skip the nodes that it has seen before.
    for (const node of new Set(changes.flatMap(({ removedNodes }) => [...removedNodes])))
      if (node instanceof Text) node.replaceWith(node.data);
    if (focused !== document.activeElement) focused?.focus({ preventScroll: true });
  };
}
