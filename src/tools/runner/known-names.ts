// Completion lookup for the API that an exercise provides to the reader's code.
//
//     { name: 'append', of: 'File', signature: 'append(bytes: Uint8Array): void',
//       message: 'Adds bytes at the end of the file.' }
//
// Names that the build derives from the engine (src/build/completions.ts) state their types, so an
// expression such as `core.log.` is followed member by member. For other names, a receiver's
// type is inferred in one of three ways:
//
//     files.                   from a name that matches a type    members of Files
//     log: File                from a type annotation             log.  members of File
//     log = files.open(name)   from a signature's return type     log.  members of File

export interface KnownName {
  readonly name: string;
  /** The TypeScript signature, including the name: `open(name: string): File`. */
  readonly signature: string;
  /** A one-sentence description. */
  readonly message: string;
  /** The type that has this member. Absent for a top-level function or variable. */
  readonly of?: string;
  /** The type of the value, or of a function's result, as its members name it in `of`. */
  readonly type?: string;
}

const WORD = /[\w$#]*$/;
/** The last name of an expression, with the dot before it and the arguments after it, if any. */
const LAST_NAME = /((?<!\.)\.)?([\w$#]+)(?:\((?:[^()]|\([^()]*\))*\))?[?!\s]*$/;

/** Returns completions for the end of `before`, or undefined if the receiver's type is unknown. */
export function namesAfter(
  names: readonly KnownName[],
  code: string,
  before: string,
): readonly KnownName[] | undefined {
  const place = before.replace(WORD, '');
  if (!/\.\s*$/.test(place)) return names.filter((known) => known.of === undefined);
  if (names[0]?.type !== undefined) {
    const stated = statedType(names, place.replace(/\.\s*$/, ''));
    return stated === undefined ? [] : names.filter((known) => known.of === stated);
  }
  const [, called, variable] = /(?:(\w+)\([^()]*\)|(\w+))\s*[?!]?\.\s*$/.exec(place) ?? [];
  const type = called ? returned(names, called) : variable && typeOf(names, code, variable);
  return type ? names.filter((known) => known.of === type) : undefined;
}

/** Returns the known name at this position, or the name of the enclosing call. */
export function nameAt(
  names: readonly KnownName[],
  code: string,
  at: number,
): KnownName | undefined {
  const before = code.slice(0, at);
  const word = (WORD.exec(before)?.[0] ?? '') + (/^[\w$#]*/.exec(code.slice(at))?.[0] ?? '');
  const found = (namesAfter(names, code, before) ?? names).find(({ name }) => name === word);
  const call = /[\w$]\([^()\n]*$/.exec(before);
  return found ?? (call ? nameAt(names, code, call.index + 1) : undefined);
}

/** Returns the type of the expression that ends `code`. */
function statedType(names: readonly KnownName[], code: string): string | undefined {
  const last = LAST_NAME.exec(code);
  if (!last) return undefined;
  const [, dot, name] = last;
  const before = code.slice(0, last.index);
  const of = dot && (statedType(names, before) ?? 'unknown');
  const known = names.find((one) => one.name === name && one.of === of);
  if (known || dot) return known?.type;
  // A variable that the reader has added has the type of its initializer.
  const added = new RegExp(`^[^]*\\b(?:const|let) ${name}\\s*=[^;\\n]*`).exec(before);
  return added ? statedType(names, added[0]) : undefined;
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

/** Returns a method's return type, if that type has known members. */
function returned(names: readonly KnownName[], method: string): string | undefined {
  const signature = names.find(({ name }) => name === method)?.signature;
  const type = /\): (\w+)$/.exec(signature ?? '')?.[1];
  return names.some(({ of }) => of === type) ? type : undefined;
}
