/** The shop's page on which a buyer may continue after a login. Only pages on its origin get the token, so the operator must have listed it. */
export function returnPageOf(returnUrl: string | undefined, origins: readonly string[]): string | undefined {
  const url = URL.parse(returnUrl ?? '');
  if (!url || !/^https?:$/.test(url.protocol)) return undefined;
  if (!origins.includes(url.origin)) return undefined;
  return url.origin + url.pathname + url.search;
}
