// Re-exports the B-tree page layouts for the chapter that prints them.

export { CommitPage, PageHeader } from '../../../kit/engine.ts';
