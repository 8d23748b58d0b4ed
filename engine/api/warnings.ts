// Warnings report calls that succeed but probably don't do what the program intends.

const printed = new Set<string>();

/** Prints `message` to the console unless this thread has already printed it. */
export function warnOnce(message: string): void {
  if (printed.has(message)) return;
  printed.add(message);
  // biome-ignore lint/suspicious/noConsole: the console is the only channel for warnings
  console.warn(`FerrisDB: ${message}`);
}
