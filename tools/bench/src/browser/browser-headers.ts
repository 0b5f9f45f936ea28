/** What a browser requests: a page, or data for a script. */
type Destination = 'document' | 'empty';

/** The headers that Chrome on a phone adds to every request. The gateway has to read them all. */
const always = [
  'sec-ch-ua-platform: "Android"',
  'User-Agent: Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/156.0.0.0 Mobile Safari/537.36',
  'sec-ch-ua: "Chromium";v="156", "Google Chrome";v="156", "Not-A.Brand";v="99"',
  'sec-ch-ua-mobile: ?1',
  'Accept-Encoding: gzip, deflate, br, zstd',
  'Accept-Language: en-GB,en;q=0.9',
];

const own: Readonly<Record<Destination, readonly string[]>> = {
  document: [
    'Upgrade-Insecure-Requests: 1',
    'Accept: text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,image/apng,*/*;q=0.8',
    'Sec-Fetch-Site: none',
    'Sec-Fetch-Mode: navigate',
    'Sec-Fetch-User: ?1',
  ],
  // The script sets `accept`.
  empty: ['Sec-Fetch-Site: same-origin', 'Sec-Fetch-Mode: cors'],
};

const linesOf = (destination: Destination): string[] => [
  ...always,
  ...own[destination],
  `Sec-Fetch-Dest: ${destination}`,
];

/** A browser's header lines for a request with HTTP/1.1, each with its line break. */
export const browserHeaders = (host: string, destination: Destination): string =>
  [`Host: ${host}`, 'Connection: keep-alive', ...linesOf(destination), ''].join('\r\n');

/** The headers that every request of a visitor has, by their names in HTTP/2. */
export const http2Headers: Readonly<Record<string, string>> = Object.fromEntries(
  linesOf('empty')
    .map((line) => line.split(': '))
    .map(([name, value]) => [name!.toLowerCase(), value!]),
);
