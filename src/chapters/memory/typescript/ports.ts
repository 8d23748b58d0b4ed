// The engine's `readVarint` and its ports.

import varint from '../../../../engine/base/varint.ts?raw';
import { engineListing, type Port, port } from './listing.ts';
import printed from './ports/printed.json';
import java from './ports/Varint.java?raw';
import go from './ports/varint.go?raw';
import python from './ports/varint.py?raw';
import rust from './ports/varint.rs?raw';

export const ENGINE = engineListing(varint, 'readVarint');

export const PORTS: readonly Port[] = [
  port('Rust', printed.rust, [rust, 'fn read_varint'], '0 1 2 3 4 5+6 7 8 9 10 11 12 13 14'),
  port(
    'Go',
    printed.go,
    [go, 'func readVarint'],
    '0 1 2 2 2 3 4 6 6 6 5 7 8 8 8 9 9 10 10 10 11 12 13 14',
  ),
  port(
    'Python',
    printed.python,
    [python, 'def read_varint'],
    '0 1 2 2 3 4 6 6 5 7 8 8 9 9 10 10 11 13',
  ),
  port(
    'Java',
    printed.java,
    [java, 'static long readVarint'],
    '0 1 2 3 4 6 5 7 8 9 10 11 12 13 14',
  ),
];
