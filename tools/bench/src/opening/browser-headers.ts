/** What a browser requests: a page, a file of a page, or data for a script. */
export type Destination = 'document' | 'script' | 'image' | 'empty';

/** The headers that Chrome on a phone adds to every request. The gateway has to read them all. */
const always = [
  'Connection: keep-alive',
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
  script: ['Accept: */*', 'Sec-Fetch-Site: same-origin', 'Sec-Fetch-Mode: cors'],
  image: [
    'Accept: image/avif,image/webp,image/apng,image/svg+xml,image/*,*/*;q=0.8',
    'Sec-Fetch-Site: same-origin',
    'Sec-Fetch-Mode: no-cors',
  ],
  // The script sets `accept`.
  empty: ['Sec-Fetch-Site: same-origin', 'Sec-Fetch-Mode: cors'],
};

const lines = Object.fromEntries(
  Object.entries(own).map(([destination, headers]) => [
    destination,
    [...always, ...headers, `Sec-Fetch-Dest: ${destination}`, ''].join('\r\n'),
  ]),
);

/** A browser's header lines for a request, each with its line break. */
export const browserHeaders = (host: string, destination: Destination): string =>
  `Host: ${host}\r\n${lines[destination]}`;
