// Starter code and solution for the idempotent replay exercise. The tests run both.

export const START = `// Called for each record of the log, in order.
// record: { offset, account, amount }
// state:  initially { balances: {} }; you may add fields. Modify it or return a new
//         one. It is saved atomically after each call. Other variables are not saved.
function apply(state, record) {
  const before = state.balances[record.account] ?? 0;
  state.balances[record.account] = before + record.amount;
}
`;

export const SOLUTION = `function apply(state, record) {
  if (record.offset <= (state.appliedOffset ?? 0)) return;
  state.appliedOffset = record.offset;
  const before = state.balances[record.account] ?? 0;
  state.balances[record.account] = before + record.amount;
}
`;
