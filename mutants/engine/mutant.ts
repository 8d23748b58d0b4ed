// The declaration of a mutant. mutants.ts lists them all.

export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface Mutant {
  readonly name: string;
  /** The rule that it breaks, and the consequence. */
  readonly why: string;
  readonly edits: readonly Edit[];
  /** The scenario that catches it soonest. */
  readonly scenario: string;
}

export interface StorageMutant extends Omit<Mutant, 'scenario'> {
  /** The test file that must fail. */
  readonly test: string;
}
