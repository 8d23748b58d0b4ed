// Re-exports the layouts of a table file for the pages that print them.

export { BlockTrailer, Footer, IndexRecord } from '../../../kit/engine.ts';
