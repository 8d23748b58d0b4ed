// The published suite has no types of its own.

declare module 'abstract-level/test/index.js' {
  import type { AbstractLevel } from 'abstract-level';
  import type tape from 'tape';

  export default function suite(options: {
    test: tape.Test | ReturnType<typeof tape.createHarness>;
    /** `hooks` refers to its own class, so a subclass is not reliably assignable to the whole type. */
    factory(options?: object): Pick<AbstractLevel<string | Uint8Array>, 'supports' | 'status'>;
  }): void;
}
