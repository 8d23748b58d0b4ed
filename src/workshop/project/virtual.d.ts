// Types for the virtual module that judge-text.mjs generates at build time.
declare module 'virtual:workshop-judge' {
  const text: string;
  export default text;
}
