import { untranslated } from './src/build/untranslated.ts';

/** Svelte configuration. All components use runes, and erasable types need no preprocessor. */
export default {
  // The version's disclosure is a module, which would make every component load a further chunk.
  compilerOptions: { runes: true, discloseVersion: false },
  preprocess: [untranslated],
};
