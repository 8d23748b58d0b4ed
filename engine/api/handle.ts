// The base class of the objects that an application holds: databases, snapshots, scans and
// transactions. It lets them be stored in the reactive state of a user interface framework.
//
// Such a framework wraps an object in a Proxy. Methods then receive the proxy as `this`, and
// reading a private field of a proxy throws a TypeError. There are two defenses:
//
// 1. A handle has its own type tag, like a built-in object. Vue does not wrap such objects.
// 2. Public methods reach private members through `this.self()`, which works behind any proxy.

export class Handle {
  /** Returns this object without the proxy through which a method may have been called. @internal */
  protected readonly self = (): this => this;

  /** @internal */
  get [Symbol.toStringTag](): string {
    return this.constructor.name;
  }
}
