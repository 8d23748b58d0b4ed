// The engine's `compareBytes` and its ports.

import bytes from '../../../../engine/base/bytes.ts?raw';
import { engineListing, type Port, port } from './listing.ts';
import java from './ports/Compare.java?raw';
import go from './ports/compare.go?raw';
import python from './ports/compare.py?raw';
import rust from './ports/compare.rs?raw';
import compared from './ports/compared.json';

export const COMPARE = engineListing(bytes, 'compareBytes');

export const PORTS: readonly Port[] = [
  port('Python', compared.python, [python, 'def compare_bytes'], '0 1 2 3 4 4 6'),
  port('Rust', compared.rust, [rust, 'fn compare_bytes'], '0 1 2 3 4 5 6 7'),
  port('Go', compared.go, [go, 'func compareBytes'], '0 1 2 3 4 4 4 5 6 7'),
  port('Java', compared.java, [java, 'static int compareBytes'], '0 1 2 3 4 5 6 7'),
];
