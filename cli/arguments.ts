// The checks that apply to the arguments of every command. An empty argument is usually an unset
// shell variable, and the parser would silently keep only the last value of a repeated option.

import type { Command } from 'commander';
import { FerrisError } from '../engine/base/errors.ts';

/** An empty bound matches every key, so `delete` and `export` check these themselves. */
const MAY_BE_EMPTY = ['value', '--missing', '--prefix', '--from'];

/** Makes `command` reject empty and conflicting values while it parses. */
export function checkArguments(command: Command): void {
  for (const option of command.options) {
    const flag = `--${option.name()}`;
    const values = new Set<string | undefined>();
    (command as Command & NodeJS.EventEmitter).on(`option:${option.name()}`, (value?: string) => {
      if (value === '' && !MAY_BE_EMPTY.includes(flag)) throw emptyArgument(flag);
      const isList = Array.isArray(command.getOptionValue(option.attributeName()));
      if (values.add(value).size > 1 && !isList)
        throw new FerrisError('FERRIS_INVALID_ARGUMENT', `${flag} takes one value; pass it once`);
    });
  }
  command.hook('preAction', () => {
    for (const [index, argument] of command.registeredArguments.entries()) {
      const name = argument.name();
      const isEmpty = [command.processedArgs[index]].flat().includes('');
      if (!isEmpty || MAY_BE_EMPTY.includes(name) || command.getOptionValue('hex')) continue;
      if (!name.startsWith('key')) throw emptyArgument(`the ${name} argument`);
      throw emptyArgument('the key', 'pass --hex to use the empty key');
    }
  });
}

export function emptyArgument(name: string, remedy = 'give it a value'): FerrisError {
  const message = `${name} is empty, as an unset shell variable would be; ${remedy}`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
