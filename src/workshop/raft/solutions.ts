// The source text of each step's solution, and of the starter code.

const files = import.meta.glob<string>('./solutions/[0-9]*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const texts = Object.keys(files)
  .sort()
  .map((path) => files[path] as string);

/** Returns a step's solution. Step 0 is the starter code. */
export function raftSolutionOf(step: number): string {
  return texts[step] as string;
}
