// `JSON.stringify` with a check that it stores the contents of every object.
//
// JSON sees only an object's own enumerable fields, so it turns a File into `{}`. After `toJSON`
// has been applied, an object at any depth is rejected if its class keeps data somewhere else:
//
//     the class, or one that it extends                the object is rejected
//     is built in and has getters (Blob, Map)          always
//     has private fields                               always
//     has getters or a type tag                        if it has no fields of its own
//     is Error                                         if its message is not such a field
//
// So are NaN, Infinity and an invalid Date, which JSON turns into null, and typed arrays.
//
// The rules examine prototypes instead of using `instanceof`, so they hold for classes that this
// file does not know, for objects from other realms, and for reactive proxies.

import { describeType } from '../base/options.ts';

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

/** Matches the name of a private instance field, but not of a method, in the source of a class. */
const PRIVATE_FIELD = /(?<![.\w]|static\s+)#[\p{ID_Continue}$]+(?![\p{ID_Continue}$]|\s*\()/gu;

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
  if (toJSON !== undefined) return toJSON === Date.prototype.toJSON && !Number.isNaN(+value);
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
function checkValue(this: Record<string, unknown>, name: string, value: unknown): unknown {
  const isNumber = typeof value === 'number';
  const isLost = isNumber
    ? !Number.isFinite(value)
    : typeof value === 'object' &&
      (value === null ? this[name] instanceof Date : losesContents(value));
  if (!isLost) return value;
  const place = name === '' ? '' : ` in field "${name}"`;
  const type = isNumber ? value : value === null ? 'an invalid Date' : describeType(value);
  throw new TypeError(`it would lose the contents${place} (${type})`);
}

function losesContents(object: object): boolean {
  if (Array.isArray(object)) return false;
  const tag = Object.prototype.toString.call(object);
  if (/^\[object (Number|String|Boolean)]$/.test(tag)) return false; // stored as the primitive
  const fields = Object.keys(object);
  if (tag === '[object Error]' && Object.hasOwn(object, 'message'))
    return !fields.includes('message');
  const prototype = Object.getPrototypeOf(object);
  if (prototype === null || isObjectPrototype(prototype)) return false;
  const { isBuiltIn, hasPrivateFields, hasOtherData } = traitsOf(prototype);
  if (isBuiltIn || hasPrivateFields || ArrayBuffer.isView(object)) return true;
  return fields.length === 0 && (hasOtherData || Reflect.ownKeys(object).length > 0);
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
  // A name that the class never uses is part of a string or a comment, such as a color.
  const privateFields = source.match(PRIVATE_FIELD)?.filter((name) => source.includes(`.${name}`));
  const traits = {
    isBuiltIn: inherited.isBuiltIn || (hasBuiltInTag && hasGetters),
    hasPrivateFields: inherited.hasPrivateFields || (!hasBuiltInTag && !!privateFields?.length),
    hasOtherData: inherited.hasOtherData || hasGetters || hasValues || tag !== undefined,
  };
  traitsByPrototype.set(prototype, traits);
  return traits;
}
