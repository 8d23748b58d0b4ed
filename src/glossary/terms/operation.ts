// Glossary terms for operating a database.

import type { Term } from '../term.ts';

const LOAD = 'operation/load';
const SIMULATION = 'operation/simulation';

export const operation: readonly Term[] = [
  {
    word: 'coordinated omission',
    text: 'A client that waits for an answer before it sends the next request doesn’t measure the requests that it should have sent meanwhile. So the slowest moments are counted least.',
    page: LOAD,
  },
  {
    word: 'deterministic simulation',
    text: 'Runs real servers in a world without real time or chance, so that the same start always gives the same run. A bug that took a thousand random runs to find can then be repeated at will.',
    page: SIMULATION,
  },
  {
    word: 'seed',
    text: 'The number from which a program draws all its random numbers. The same seed gives the same numbers, and in a simulation the same run.',
    page: SIMULATION,
    markedIn: [],
  },
  {
    word: 'shrinking',
    also: ['delta debugging'],
    text: 'Taking away one part of a failing run after the other, and keeping what still fails. What is left is short enough to read.',
    page: SIMULATION,
  },
];
