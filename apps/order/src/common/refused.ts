import type { Refusal } from '@floodgate/contracts';

/** Thrown to refuse a request after something was written. The transaction rolls back, and the refusal is the response. */
export class Refused extends Error {
  constructor(readonly refusal: Refusal) {
    super(refusal.detail);
  }
}

/** Runs the work of a request, and returns a refusal that it throws. */
export async function orRefusal<T>(work: () => Promise<T>): Promise<T | Refusal> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Refused) return error.refusal;
    throw error;
  }
}
