import { order } from '../../../../src/chapters/memory/order/scenario.ts';

export default () => [
  [
    ...order.script,
    { do: 'scan', from: 'c', to: 'd' },
    { do: 'scan', from: 'x', to: 'z' },
    { do: 'get', key: 'kim' },
    { do: 'back', from: 'd', to: 'h' },
    { do: 'scale', size: 10_000 },
  ],
];
