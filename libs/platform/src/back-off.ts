/**
 * The wait after a failed attempt, in the unit of `first` and `max`. It doubles with each attempt.
 * @param attempts made so far, the failed one included
 */
export const backOffDelay = (attempts: number, first: number, max: number): number =>
  Math.min(max, first * 2 ** Math.min(attempts - 1, 20));
