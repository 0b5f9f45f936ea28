/** Throws instead of returning a refusal, because neither the buyer nor a retry can supply a missing API. */
export function requireHostApi(name: string, api: unknown): void {
  if (!api) throw new TypeError(`@floodgate/client needs ${name}, which is missing in this runtime.`);
}
