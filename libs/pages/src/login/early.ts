declare global {
  /** Answers to requests that index.html sent while this script was loading, by their URL. */
  var early: Map<string, Promise<Response>> | undefined;
}

/** Uses the early answer once; later requests need a new one. */
export function fetchEarly(url: string | URL | Request, init?: RequestInit): Promise<Response> {
  const response = typeof url === 'string' ? globalThis.early?.get(url) : undefined;
  if (response) globalThis.early?.delete(url as string);
  return response ?? fetch(url, init);
}
