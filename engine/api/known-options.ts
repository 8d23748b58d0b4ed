// Warnings about unknown options. An unknown option is ignored, and its warning is printed once:
//
//     db.put('a', '1', { ttl: 5 })
//     put has no option "ttl", so it has no effect; valid options include ttlMs
//
// Each module declares the option names of its own calls in a `KnownOptions` table.

import { warnOnce } from './warnings.ts';

/** The names of the options in `T`. It is a record so that the compiler detects a missing name. */
export type KnownOptions<T> = Readonly<Record<keyof T, true>>;

/** Returns the options passed to `call`, or an empty object, and warns about unknown ones. */
export function optionsOf<T extends object>(
  call: string,
  given: T | null | undefined,
  known: KnownOptions<T>,
): Partial<T> {
  if (given === undefined || given === null) return {};
  if (typeof given !== 'object') {
    const [first] = Object.keys(known);
    warnOnce(
      `${call} expects options like { ${first}: ... }; the ${typeof given} argument has no effect`,
    );
    return {};
  }
  for (const name in given)
    if (!(name in known)) warnOnce(unknownOption(call, name, Object.keys(known)));
  return given;
}

/** Builds the warning. It suggests the options that start like `name`, or else all of them. */
function unknownOption(call: string, name: string, known: readonly string[]): string {
  const prefix = name.slice(0, 3).toLowerCase();
  const similar = known.filter((option) => option.toLowerCase().startsWith(prefix));
  const suggestions = (similar.length > 0 ? similar : known).join(', ');
  return `${call} has no option "${name}", so it has no effect; valid options include ${suggestions}`;
}
