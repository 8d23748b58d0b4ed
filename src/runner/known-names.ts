// What an exercise offers to the reader's code, and which of it can stand where the cursor is.
//
//     { name: 'append', of: 'File', signature: 'append(bytes: Uint8Array): void',
//       say: 'Adds bytes at the end of the file.' }
//
// No types are known of the code, but a name often tells:
//
//     files.          as the type is called                       members of Files
//     log: File       as it is declared                           log.  members of File
//     log = files.open(name)   by what the signature returns      log.  members of File

export interface KnownName {
  readonly name: string;
  /** As TypeScript has it, with the name: `open(name: string): File`. */
  readonly signature: string;
  /** One sentence. */
  readonly say: string;
  /** The type whose member it is; absent for a function or variable of its own. */
  readonly of?: string;
}

const WORD = /[\w$]*$/;

/** What may stand at the end of `before`; undefined behind a dot if it can't be told of what. */
export function namesAfter(
  names: readonly KnownName[],
  code: string,
  before: string,
): readonly KnownName[] | undefined {
  const place = before.replace(WORD, '');
  if (!/\.\s*$/.test(place)) return names.filter((known) => known.of === undefined);
  const [, called, variable] = /(?:(\w+)\([^()]*\)|(\w+))\s*[?!]?\.\s*$/.exec(place) ?? [];
  const type = called ? returned(names, called) : variable && typeOf(names, code, variable);
  return type ? names.filter((known) => known.of === type) : undefined;
}

/** The known name at this position of the code, or the one whose call is being written there. */
export function nameAt(
  names: readonly KnownName[],
  code: string,
  at: number,
): KnownName | undefined {
  const before = code.slice(0, at);
  const word = (WORD.exec(before)?.[0] ?? '') + (/^[\w$]*/.exec(code.slice(at))?.[0] ?? '');
  const found = (namesAfter(names, code, before) ?? names).find(({ name }) => name === word);
  const call = /[\w$]\([^()\n]*$/.exec(before);
  return found ?? (call ? nameAt(names, code, call.index + 1) : undefined);
}

function typeOf(names: readonly KnownName[], code: string, variable: string): string | undefined {
  const types = names.flatMap(({ of }) => of ?? []);
  const declared = new RegExp(`\\b${variable}\\??\\s*:\\s*(\\w+)`).exec(code)?.[1];
  if (declared && types.includes(declared)) return declared;
  const assigned = new RegExp(`\\b${variable}\\s*=([^;\\n]*)`).exec(code)?.[1];
  const called = /\.(\w+)\([^()]*\)\s*$/.exec(assigned ?? '')?.[1];
  const made = called && returned(names, called);
  return made || types.find((type) => type.toLowerCase() === variable.toLowerCase());
}

/** The type that a method returns, if that has members. */
function returned(names: readonly KnownName[], method: string): string | undefined {
  const signature = names.find(({ name }) => name === method)?.signature;
  const type = /\): (\w+)$/.exec(signature ?? '')?.[1];
  return names.some(({ of }) => of === type) ? type : undefined;
}
