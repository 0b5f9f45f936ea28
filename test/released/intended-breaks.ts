/** A deliberate break of the last release's interface. Each one also needs a step in UPGRADING.md. */
export interface IntendedBreak {
  /** What users gain in return, as one sentence. */
  readonly gain: string;
  /** Differences in the OpenAPI document, as `openapi.spec.ts` reports them: `GET /v1/sales: is gone`. */
  readonly http?: readonly Pattern[];
  /** Names that no longer exist, as `interface.txt` lists them: `command sale list --limit`. */
  readonly names?: readonly Pattern[];
  /** Alerts that no longer exist. */
  readonly alerts?: readonly string[];
}

/** A string must match exactly. */
type Pattern = string | RegExp;

/** The only ways in which this version may differ from the last release for a program that follows its docs. */
export const intendedBreaks: readonly IntendedBreak[] = [
  {
    gain: 'An outage pages once, with what buyers cannot do, its cause and the runbook for that cause.',
    alerts: [
      'BrokerAway',
      'CheckoutsRefused',
      'ClosingStuck',
      'DeadLetterWaiting',
      'FallbackFails',
      'LineStandsStill',
      'MailServerDown',
      'MessagesFail',
      'OutboxStuck',
      'PostgresAway',
      'ProviderAway',
      'RedisAway',
      'RelayStuck',
    ],
  },
  {
    gain: 'Every field states its limit, so clients can check it, and no request can block the gateway.',
    http: [/: (?:body|\w+ parameter|header) .* had (?:maxLength|maxItems|minimum|maximum) none, has -?\d+ now$/],
  },
  {
    gain: 'Nobody can keep units from the people behind them in the queue by taking a number in the called line.',
    http: [
      /: answer 429: \/number is gone$/,
      /^POST \/v1\/sales\/\{saleId\}\/entry-token: (body \/join|answer 200: \/line) is gone$/,
      /^GET \/v1\/sales\/\{saleId\}\/line: answer 200: \/\w+ is gone$/,
      'GET /v1/sales/{saleId}/stock: answer 200: /newcomersWaitMs is gone',
      /^GET \/v1\/admin\/(lines|live): answer 200: \S*\/(limitedBy|perSecond) is gone$/,
      /\/undeclared is gone$/,
      /^POST \/v1\/admin\/rehearsals\/\{id\}\/end: (takes no body any more|answer 41[35] is gone)$/,
    ],
    names: [/^client \S+ (entryToken|lineWatch|nextLineLookMs|placeOf)$/, 'metric floodgate_waiting_line_called'],
  },
  {
    gain: 'A shop with its own checkout can say so, and its buyers are never offered a second way to pay.',
    http: [/\/payment may now be "shop"$/],
  },
  {
    gain: "A shop's server can place orders with its key, and a dashboard can read figures without seeing addresses.",
    http: [/\/rights\/\* may now be "(place-orders|read-figures)"$/],
  },
  {
    gain: 'A nightly job can publish and steer sales with a key, so nobody has to hand out a signing secret.',
    http: [/\/rights\/\* may now be "publish-sales"$/],
  },
  {
    gain: 'The health verdict turns bad whenever buyers are harmed, and says so if it knows no cause.',
    http: [/^GET \/v1\/admin\/health: answer 200: \/causes\/\*\/code may now be "[\w-]+"$/],
  },
  {
    gain: 'There is one waitlist with one price rule, so nobody wins at a mistyped price after its correction.',
    http: [
      /^\w+ \/v1\/sales\/\{saleId\}\/wishes: is gone$/,
      'POST /v1/admin/sales/{id}/reprice-waitlist: is gone',
      'GET /v1/admin/sales/{id}/demand: answer 200: /atOldPrice is gone',
    ],
    names: [/^client \S+ (get|make|remove)Wish$/],
  },
  {
    gain: 'A hand-over needs its reference, so two tills can never both be told to hand over one order.',
    http: [/^POST \/v1\/admin\/orders\/\{id\}\/handed-over: body .*reference/],
  },
  {
    gain: 'Copies with the remaining stock share it, so nobody has to check for other copies and no unit sells twice.',
    http: ['GET /v1/admin/sales/{id}/units: answer 200: /copies is gone'],
  },
  {
    gain: 'Refunds made outside Floodgate are booked as reported and in any order, and never resell a unit that may have left.',
    http: [/^POST \/v1\/admin\/orders\/\{id\}\/money: .*UNREPORTED/],
  },
  {
    gain: 'Every voucher on sale has a code, so no buyer is charged and then refunded for lack of one.',
    http: [
      /: answer 20\d: \S*\/codesMissing is gone$/,
      /^\w+ \/v1\/admin\/(sales|activities|rehearsals)\S*: answer 20\d: \S*\/codes is gone$/,
    ],
  },
  // The comparison with the last release can't detect the remaining breaks.
  { gain: 'A copy of an armed sale names its stock and keeps its exclusions, so neither is a surprise.' },
  { gain: 'The approval of a resubmitted sale names its version, so no unseen price is published.' },
  { gain: 'Uploads skip used and doubtful rows, refuse rounded codes and import PINs, so every code sold works.' },
  { gain: 'The gateway guesses no encoding, so a misread header can never hide that a code is redeemed.' },
  { gain: 'A patch or a deletion loses nothing that it does not name.' },
  { gain: 'A value that could list several account IDs is refused, so an exclusion never misses them all.' },
  { gain: 'Held and withdrawn orders are refused in every format, so no goods leave for money that is going back.' },
  { gain: "A person's export leaves out aliases, who may be other people, without being asked to." },
  { gain: "Support's timeline asks which shop a shared customer ID means, so it never mixes up different people." },
  { gain: "Buyers see a public merchant ID, so they can neither read a merchant's email address nor confirm a guess." },
  {
    gain: 'A session sells only its approved quota unless it names its leftovers, so no unit is offered twice or too cheaply.',
  },
  { gain: 'An activity pages its past sessions and leaves them out of approvals, so it can run for ever.' },
  { gain: 'A daily series keeps its local time, so no session opens an hour off after a clock change.' },
  { gain: 'Removing a staff member requires a decision about their API keys, so none keeps working by accident.' },
  { gain: 'Production requires its public URL, its proxies and consent to test payments, so none can be forgotten.' },
  { gain: "A shop's secret works only for the merchants that it names, so no shop can see another's customers." },
  { gain: "The CLI writes its files with mode 600, so other system users can't read buyers' data." },
  { gain: 'One-server backups are encrypted with a recovery key, so a stolen copy reveals neither data nor secrets.' },
  { gain: 'Exports have one certificate format, so an old verifier refuses them instead of skipping unknown files.' },
  { gain: 'Each metric is exported under one name, so no series is stored or counted twice.' },
  {
    gain: 'A shop that notifies buyers itself can remind those who have no email address.',
    http: [/\/feed .*reminders/],
  },
  { gain: 'Reading a reminder says how it would reach the buyer, which takes a sale that still exists.' },
  { gain: 'A webhook that stays fast gets more than five events at once, so a backlog reaches it in seconds.' },
  { gain: 'The chart replaces the Kustomize overlays, so Kubernetes needs one image and its values are validated.' },
  { gain: "The upgrade takes a short stop, so 2.0's safe defaults apply at once and no 1.4 service can bypass them." },
];

/**
 * Compares the differences that a test has found with the list.
 * @returns the differences that nobody intended, and the patterns that no longer match any difference
 */
export function compareWithIntended(
  kind: 'http' | 'names',
  differences: readonly string[],
  intended: readonly IntendedBreak[] = intendedBreaks,
): { unintended: string[]; outdated: Pattern[] } {
  const patterns = intended.flatMap((one) => one[kind] ?? []);
  return {
    unintended: differences.filter((difference) => !patterns.some((pattern) => matches(pattern, difference))),
    outdated: patterns.filter((pattern) => !differences.some((difference) => matches(pattern, difference))),
  };
}

const matches = (pattern: Pattern, difference: string): boolean =>
  typeof pattern === 'string' ? pattern === difference : pattern.test(difference);
