// A running hash of all inputs that a program has received since it booted.
//
// A program is a function of its inputs, so equal inputs imply equal states. The converse does not
// hold, and a program that can identify equal states more precisely provides its own `stateHash`.

import { utf8 } from '../base/bytes.ts';
import { crc32 } from '../base/crc32.ts';
import type { NodeInput } from '../env/program.ts';

export class InputHash {
  #hash = 0;

  get value(): number {
    return this.#hash;
  }

  add(nowTicks: number, input: NodeInput): void {
    const from = input.type === 'message' ? input.from : 'node' in input ? input.node : 0;
    const command = input.type === 'command' ? JSON.stringify(input.command) : '';
    const head = utf8(`${nowTicks} ${input.type} ${from} ${command}`);
    this.#hash = crc32(head, 0, undefined, this.#hash);
    if (input.type === 'message') this.#hash = crc32(input.bytes, 0, undefined, this.#hash);
  }

  clear(): void {
    this.#hash = 0;
  }
}
