/** What the check of a time stamp has found. */
export type TimeStampCheck =
  | { is: 'invalid'; reason: string }
  | {
      /** `unknown-authority`: the signature fits, but no root of the checker allows its certificate to make stamps. */
      is: 'trusted' | 'unknown-authority';
      /** The time in the stamp. */
      atMs: number;
      /** That time, plus the inaccuracy that the stamp states, and at least a second. */
      latestAtMs: number;
      /** The common name in the signer's certificate. */
      authority: string;
    };
