// Records what a subscription delivers.

import { expect, onTestFinished } from 'vitest';
import type { Database } from '../../../engine/index.ts';

export type Entries = readonly (readonly [string, string])[];

export interface TextRange {
  readonly prefix?: string;
  readonly gte?: string;
  readonly lt?: string;
  readonly limit?: number;
  readonly reverse?: boolean;
}

export const POLL_OPTIONS = { interval: 2, timeout: 30_000 };

/** Formats entries as `a=1 b=2`. */
export function textOf(entries: Entries): string {
  return entries.map(([key, value]) => `${key}=${value}`).join(' ');
}

export class Subscriber {
  readonly results: Entries[] = [];
  readonly errors: unknown[] = [];
  readonly unsubscribe: () => void;

  constructor(db: Database<'utf8'>, range: TextRange, listener?: (entries: Entries) => unknown) {
    const record = (entries: Entries): unknown => {
      this.results.push(entries);
      return listener?.(entries);
    };
    this.unsubscribe = db.subscribe(range, record, { onError: (error) => this.errors.push(error) });
    onTestFinished(this.unsubscribe);
  }

  get texts(): string[] {
    return this.results.map(textOf);
  }

  /** Waits until the latest result is `text`. */
  async sees(text: string): Promise<void> {
    await expect.poll(() => this.texts.at(-1), POLL_OPTIONS).toBe(text);
  }
}
