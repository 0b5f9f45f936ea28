import { document } from '../../../apps/gateway/src/openapi/openapi-document.js';

/** The values of the API's enumerations that are no words, such as `out-of-inventory`. */
const codes = new Set(
  [...JSON.stringify(document).matchAll(/"enum":\[(.*?)\]/g)].flatMap(
    ([, list]) => list!.match(/(?<=")[a-z]+(?:-[a-z]+)+(?=")/g) ?? [],
  ),
);

const technical: Readonly<Record<string, RegExp>> = {
  jargon: /\b(?:arm(?:ed|ing)|Redis|Postgres|RabbitMQ|seckill|append-only|broker|preflight|quotas?|idempoten\w+)\b/i,
  'a code': /\b[A-Z]{3,}(?:_[A-Z]{2,})+\b/,
  // A placeholder in a link, such as /{orderId}, has to be typed exactly.
  'the name of a field': /(?<!\/\{)\b[a-z]+(?:At|Id|Url|Ms|Seconds|Price|Account)s?\b/,
  'a JSON path': /(?:^|\s)\/(?:items|limits|query|codes|[a-z]+[A-Z])\w*/,
  'an ISO time': /\d{4}-\d\d-\d\dT\d\d:\d\d/,
};

/** What a merchant should not have to read in a text. */
export function technicalWords(text: string): string[] {
  const found = Object.entries(technical).filter(([, pattern]) => pattern.test(text));
  // Before a noun, `sold-out` and `first-come` are plain English.
  const named = (text.replace(/(?:sold-out|first-come) [a-z]/g, '').match(/[a-z]+(?:-[a-z]+)+/g) ?? []).filter((word) =>
    codes.has(word),
  );
  return [...found.map(([kind]) => `${kind} in “${text}”`), ...named.map((code) => `the code ${code} in “${text}”`)];
}

/** Three Latin words in a row, one of which only sentences have. Names of products and brands pass. */
export function englishSentences(text: string): string[] {
  const runs = text.match(/[A-Za-z’']+(?:[ ,:]+[A-Za-z’']+){2,}/g) ?? [];
  return runs
    .filter((run) => /\b(?:the|an?|is|are|was|were|has|have|not?|must|cannot|to|of|for|with|this|your?)\b/i.test(run))
    .map((run) => `English on a Chinese page: “${run}”`);
}
