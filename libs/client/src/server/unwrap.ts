import type { Refusal, Result } from '../http/refusal.js';

export class RefusalError extends Error {
  override readonly name = 'RefusalError';
  readonly refusal: Refusal;

  constructor(refusal: Refusal) {
    super(`${refusal.code}: ${refusal.detail}`);
    this.refusal = refusal;
  }
}

/** Returns the value of a call that you expect to succeed. @throws RefusalError if it was refused */
export function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new RefusalError(result);
  return result.value;
}
