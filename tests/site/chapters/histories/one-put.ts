// The reader's own keys, and faults before, during and after the put.

const put = (events: number) => ({ do: 'send', key: 'crab', events });
const crash = (node: number) => ({ do: 'crash', node, afterTicks: 0 });

export default () => [
  [{ do: 'send', key: 'a' }, { do: 'settle' }],
  [{ do: 'send', key: 'put' }, { do: 'settle' }],
  [crash(1), put(100), { do: 'settle' }],
  [put(8), crash(1), { do: 'restart', node: 1, afterTicks: 0 }, { do: 'settle' }],
  [put(8), crash(2), crash(3)],
  [put(13), { do: 'blackout', isLucky: false, afterTicks: 0 }],
  [put(13), { do: 'blackout', isLucky: true, afterTicks: 0 }],
  [put(100), crash(11), crash(12), crash(13)],
];
