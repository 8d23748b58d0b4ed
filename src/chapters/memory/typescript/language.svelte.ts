// The language that the reader has chosen, which both figures of the page share.

import type { Language, Port } from './listing.ts';

export const choice: { language: Language } = $state({ language: 'Python' });

export function chosenPort(ports: readonly Port[]): Port {
  return ports.find(({ name }) => name === choice.language) as Port;
}
