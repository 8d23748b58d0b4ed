// Extracts the fenced code blocks of a Markdown or MDX page.

export interface CodeBlock {
  readonly language: string;
  readonly title: string | undefined;
  readonly code: string;
  /** The contents of a `text` block that directly follows this one. */
  readonly output: string | undefined;
}

const BLOCK = /^```(\w*)(?: title="(.*)")?.*\n([\s\S]*?)^```\n(?=\n```text.*\n([\s\S]*?)^```|)/gm;

export function codeBlocks(page: string): CodeBlock[] {
  return [...page.matchAll(BLOCK)].map(([, language = '', title, code = '', output]) => ({
    language,
    title,
    code,
    output,
  }));
}
