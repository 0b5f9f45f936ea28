import type { Outcome } from '@floodgate/contracts';

/** The value of an answer. Throws if the request was refused. */
export function accepted<T>(answer: Outcome<T>): T {
  if (!answer.ok) throw new Error(answer.detail);
  return answer.value;
}
