import { files } from '../../architecture/source.js';

/** A request that the console's code can send, such as `POST` and `/v1/admin/sales/{}/approve`. */
export interface SentRequest {
  /** The source of the file that sends it. */
  text: string;
  method: string;
  path: string;
}

/** Reads the requests in the source of the console. Values in a path are `{}`. */
export function sentRequests(): SentRequest[] {
  return files('apps/console/src/**/*.{ts,tsx}')
    .filter(({ path }) => !path.includes('.spec.'))
    .flatMap(({ text }) => requestsIn(text).map(([method, path]) => ({ text, method, path })));
}

export function requestsIn(text: string): [method: string, path: string][] {
  /** Constants and functions that are paths, in the sequence of the file. */
  const named: { name: string; at: number; path: string }[] = [];
  const pathOf = (name: string, at: number): string | undefined =>
    named.findLast((one) => one.name === name && one.at < at)?.path;
  const pathIn = (code: string, at: number): string | null => {
    if (!/^['"`]/.test(code)) return pathOf(/^\w+/.exec(code)?.[0] ?? '', at) ?? null;
    const whole = code
      .slice(1)
      .replace(/^\$\{(\w+)(?:\(\w*\))?\}/, (value, name: string) => pathOf(name, at) ?? value)
      .replaceAll(/(?:\$\{[^}]*\})+/g, '{}');
    const [path = ''] = whole.split(/['"`?]/);
    return path.startsWith('/v1/') ? path : null;
  };
  // A name, and the first path after it that comes before the next name.
  for (const { index: at, 1: name = '', 2: code = '' } of text.matchAll(
    /const (\w+)\b(?:(?!const )[^;'"`])*(['"`](?:\/v1\/|\$\{\w+\}\/)[^;]*)/g,
  ))
    named.push({ name, at, path: pathIn(code, at) ?? '' });
  const sent = [...text.matchAll(/'(POST|PUT|PATCH|DELETE)',\s*(`[^`]*`|'[^']*'|\w+)/g)].map(
    ({ index, 1: method = '', 2: code = '' }) => [method, pathIn(code, index)] as const,
  );
  // A path that is sent with another method may also be read.
  const read = [...text.matchAll(/['"`](?:\/v1\/|\$\{\w+\}\/)[^;]*/g)].map(
    ({ index, 0: code }) => ['GET', pathIn(code, index)] as const,
  );
  return [...sent, ...read].flatMap(([method, path]): [string, string][] => (path ? [[method, path]] : []));
}

/** Whether a request in the code can be this operation. A value in the code can be a fixed part, such as `approve`, if the file names it. */
export function mayBe(request: SentRequest, { method, path }: { method: string; path: string }): boolean {
  const wanted = path.split('/');
  const given = request.path.split('/');
  return (
    request.method === method &&
    given.length === wanted.length &&
    wanted.every(
      (part, at) => part === given[at] || (given[at] === '{}' && (/^\{/.test(part) || names(request.text, part))),
    )
  );
}

const names = (text: string, word: string): boolean => new RegExp(`['"\`]${word}['"\`]`).test(text);
