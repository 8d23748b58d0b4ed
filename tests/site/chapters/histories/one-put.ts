// The reader's own keys.

export default () => [
  [{ do: 'send', key: 'a' }, { do: 'settle' }],
  [{ do: 'send', key: 'put' }, { do: 'settle' }],
  [{ do: 'send', key: 'before' }, { do: 'settle' }],
];
