// Types for the virtual modules that judge-text.mjs generates at build time.
declare module 'virtual:workshop-judge' {
  const text: string;
  export default text;
}

declare module 'virtual:raft-workshop-judge' {
  const text: string;
  export default text;
}
