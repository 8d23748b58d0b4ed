// Decorates an object without listing the members that stay the same.

/** Forwards every member that `own` lacks to `inner`, including optional ones and assignments. */
export function override<T extends object>(inner: T, own: Partial<T>): T {
  return new Proxy(inner, {
    get(_, name) {
      const member: unknown = Reflect.get(Object.hasOwn(own, name) ? own : inner, name);
      return typeof member === 'function' ? member.bind(inner) : member;
    },
    set: (_, name, value) => Reflect.set(inner, name, value),
  });
}
