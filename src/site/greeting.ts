/** The greeting printed in the devtools console on every page, with commands to try. */
export const greeting = `%cFerrisDB%c runs in this page. Try:

  ferrisdb.put("crab", "orange")
  ferrisdb.crash()    // what survived?
  ferrisdb.scan()

Or read and control the figure in view:

  f = await ferrisdb.figure()

For SQL, transactions, files, engine events, clusters and the manual:

  ferrisdb.help()
`;
