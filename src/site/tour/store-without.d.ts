// The type of a virtual module that src/build/engine-without.mjs generates.
declare module 'virtual:store-without/*' {
  export const LsmWorld: typeof import('../../systems/store/lsm/world.ts').LsmWorld;
  export const edits: readonly { file: string; find: string; replace: string }[];
}
