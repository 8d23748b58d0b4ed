// `JSON.stringify` with a check that it stores the contents of every object.
//
// JSON sees only an object's own enumerable fields, so it turns a File into `{}`. After `toJSON`
// has been applied, an object at any depth is rejected if its class keeps data somewhere else:
//
//     the class, or one that it extends                the object is rejected
//     is built in and has getters (Blob, Map)          always
//     has getters, private fields or a type tag        if it has no fields of its own
//     is Error                                         if its message is not such a field
//
// The rules examine prototypes instead of using `instanceof`, so they hold for classes that this
// file does not know, for objects from other realms, and for reactive proxies.

import { describeType, warnOnce } from './arguments.ts';

/** The signs that a class, or one that it extends, keeps data outside the fields of its instances. */
interface Traits {
  /** It belongs to the platform, and exposes its state through getters. */
  readonly isBuiltIn: boolean;
  readonly hasPrivateFields: boolean;
  /** Its prototype has getters, values or a type tag. */
  readonly hasOtherData: boolean;
}

const NO_TRAITS: Traits = { isBuiltIn: false, hasPrivateFields: false, hasOtherData: false };

const traitsByPrototype = /* @__PURE__ */ new WeakMap<object, Traits>();

/** Deeper values take the slow path, where `JSON.stringify` detects a cycle. */
const PLAIN_DEPTH_MAX = 64;

/** Matches the declaration or use of a private field in the source text of a class. */
const PRIVATE_NAME = /[\s{;}.]#[\p{ID_Start}$_]/u;

/** Like `JSON.stringify`. @throws TypeError if the contents of an object would be lost */
export function stringify(value: unknown): string | undefined {
  // A replacer function disables the fast serializer, and costs more than a separate traversal.
  return isPlainData(value, 0) ? JSON.stringify(value) : JSON.stringify(value, checkValue);
}

/** Reports whether `value` consists only of ordinary objects, arrays, dates and primitives. */
function isPlainData(value: unknown, depth: number): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null) return true;
  const { toJSON } = value as { toJSON?: unknown };
  if (toJSON !== undefined) return toJSON === Date.prototype.toJSON;
  if (depth === PLAIN_DEPTH_MAX) return false;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) if (!isPlainData(value[i], depth + 1)) return false;
    return true;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const name in value)
    if (!isPlainData((value as Record<string, unknown>)[name], depth + 1)) return false;
  return true;
}

/** The replacer function. It returns every value unchanged. */
function checkValue(name: string, value: unknown): unknown {
  if (typeof value === 'number' && !Number.isFinite(value))
    warnOnce('JSON stores NaN and Infinity as null; convert them first, or use a custom codec');
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  if (ArrayBuffer.isView(value) && 'length' in value)
    warnOnce(
      'JSON stores a typed array as an object with numbered fields; convert it with Array.from(), or use a custom codec',
    );
  else if (losesContents(value)) {
    const place = name === '' ? '' : ` in field "${name}"`;
    throw new TypeError(`it would lose the contents${place} (${describeType(value)})`);
  }
  return value;
}

function losesContents(object: object): boolean {
  const tag = Object.prototype.toString.call(object);
  if (/^\[object (Number|String|Boolean)]$/.test(tag)) return false; // stored as the primitive
  const fields = Object.keys(object);
  if (tag === '[object Error]' && Object.hasOwn(object, 'message'))
    return !fields.includes('message');
  const prototype = Object.getPrototypeOf(object);
  if (prototype === null || isObjectPrototype(prototype)) return false;
  const { isBuiltIn, hasPrivateFields, hasOtherData } = traitsOf(prototype);
  if (isBuiltIn) return true;
  if (fields.length === 0)
    return hasPrivateFields || hasOtherData || Reflect.ownKeys(object).length > 0;
  if (hasPrivateFields)
    warnOnce(`JSON omits the private fields of ${describeType(object)}; give it a toJSON method`);
  return false;
}

/** Recognizes `Object.prototype` of any realm. */
function isObjectPrototype(prototype: object): boolean {
  return Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'hasOwnProperty');
}

function traitsOf(prototype: object | null): Traits {
  if (prototype === null || isObjectPrototype(prototype)) return NO_TRAITS;
  const known = traitsByPrototype.get(prototype);
  if (known !== undefined) return known;
  const inherited = traitsOf(Object.getPrototypeOf(prototype));
  const members = Object.values(Object.getOwnPropertyDescriptors(prototype));
  const hasGetters = members.some(({ get }) => get !== undefined);
  const hasValues = members.some(({ value }) => value !== undefined && typeof value !== 'function');
  const tag = Object.getOwnPropertyDescriptor(prototype, Symbol.toStringTag);
  // ECMAScript and Web IDL give the tag of every built-in class these attributes.
  const hasBuiltInTag = tag?.writable === false && tag.configurable === true;
  const source = String(Object.getOwnPropertyDescriptor(prototype, 'constructor')?.value);
  const traits = {
    isBuiltIn: inherited.isBuiltIn || (hasBuiltInTag && hasGetters),
    hasPrivateFields: inherited.hasPrivateFields || (!hasBuiltInTag && PRIVATE_NAME.test(source)),
    hasOtherData: inherited.hasOtherData || hasGetters || hasValues || tag !== undefined,
  };
  traitsByPrototype.set(prototype, traits);
  return traits;
}
