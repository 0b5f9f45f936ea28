import type { Outcome } from '@floodgate/contracts';

/** The value of a response. Throws if the request was refused. */
export function accepted<T>(response: Outcome<T>): T {
  if (!response.ok) throw new Error(response.detail);
  return response.value;
}
