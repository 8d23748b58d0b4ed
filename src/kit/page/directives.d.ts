// Declares the `client:use` directive (client-use.ts) for type checking of Astro templates.
import 'astro';

declare module 'astro' {
  interface AstroClientDirectives {
    'client:use'?: boolean;
  }
}
