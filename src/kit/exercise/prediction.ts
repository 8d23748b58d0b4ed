// The declaration of a prediction. It is plain data, so a page computes it when the site is built:
//
//     <Prediction {...inOrder} client:use />

import type { Caption } from '../text/caption.ts';

/** A possible outcome, with an explanation of why it does or does not happen. */
export interface Choice {
  /** Saved as the reader's answer. Change it with the question, so that the reader is asked again. */
  readonly id: string;
  readonly text: Caption | string;
  readonly why: Caption | string;
}

export interface PredictionDeclaration {
  /** Progress key, such as `log-bytes/one-bit` (page/name). Must never change. */
  readonly id: string;
  readonly question: string;
  readonly choices: readonly Choice[];
  /** ID of the correct choice. Compute it by running the engine. */
  readonly answer: string;
  /**
   * Where a figure on the same page shows the answer: a position in its script, or a link from
   * `linkToRun`.
   */
  readonly see?: { readonly figure: string; readonly cursor: number } | string;
}
