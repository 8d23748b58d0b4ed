/** Svelte configuration. All components use runes, and erasable types need no preprocessor. */
export default { compilerOptions: { runes: true } };
