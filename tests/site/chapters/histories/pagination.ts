// The action that only the text performs.

export default () => [[{ do: 'next' }, { do: 'last', orders: 300 }]];
