/** The greeting printed in the devtools console on every page, with commands to try. */
export const greeting = `%cFerrisDB%c runs in this page. Try:

  ferrisdb.put("crab", "orange")
  ferrisdb.scan()
  ferrisdb.crash()    // what survived?

Or five servers, in virtual time:

  c = await ferrisdb.cluster({ nodes: 5, seed: 7 })

Or the whole distributed database:

  d = await ferrisdb.distributed({ storage: 5 })
`;
