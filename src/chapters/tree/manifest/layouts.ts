// Re-exports the layouts of a version edit for the page that prints them.

export { EditHeader, EditTable } from '../../../kit/engine.ts';
