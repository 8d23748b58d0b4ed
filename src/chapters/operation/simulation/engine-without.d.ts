// Types for the virtual modules that engine-without.mjs generates at build time.
declare module 'virtual:engine-without/*' {
  export { swarmWorld } from '../../../kit/engine.ts';
}

declare module 'virtual:database-without/*' {
  export const Deployment: typeof import('../../../kit/engine.ts').Deployment;
}
