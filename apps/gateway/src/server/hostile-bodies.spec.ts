import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { errorsMax, type FieldError } from '@floodgate/contracts';
import * as fc from 'fast-check';
import { jsonLimits } from '../http/json-limits.js';
import { operations, type Operation } from '../openapi/openapi-document.js';
import { aLane, aSale, bearer, startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { placesIn, pointerOf, type SchemaPlace } from '../testing/schema-places.js';

const firstSeed = 7_001;
const sale = aSale();
/** The gateway passes on the signed bodies of providers and marketplaces without applying a schema. */
const signed = ['receivePaymentCallback', 'receivePartnerCall'];
let gateway: Gateway;

beforeAll(async () => {
  gateway = await startGateway();
  // Otherwise a reservation would be refused before its body is read.
  gateway.catalogue.approved(sale);
  gateway.saleCache.applyWhole({ atMs: Date.now(), lanes: [aLane(sale)] }, gateway.saleCache.gapCount);
});
afterAll(() => gateway.close());

async function send({ method, path, roles }: Operation, payload: string) {
  const response = await gateway.app.inject({
    method,
    url: path.replace('{saleId}', sale.saleId).replaceAll(/\{\w+\}/g, 'nothing'),
    headers: { ...bearer('me', ...roles), 'content-type': 'application/json' },
    payload,
  });
  return { status: response.statusCode, errors: response.json<{ errors?: FieldError[] }>().errors ?? [] };
}

/** A body that has this JSON in one place, and nothing else. */
const bodyWith = ({ path }: Pick<SchemaPlace, 'path'>, json: string): string =>
  path.reduceRight<string>((inner, step) => (step === 0 ? `[${inner}]` : `{"${step}":${inner}}`), json);

const listOf = (length: number, row: string): string => `[${Array.from({ length }, () => row).join()}]`;

/** A value that exceeds the limit of its place, or null if the place has none of its own. */
function tooLong({ schema: { maxLength, maxItems, maximum } }: SchemaPlace, excess: number): string | null {
  // Accents cost the most to normalise, and this one merges with no letter.
  if (typeof maxLength === 'number') return `"x${'\u0316'.repeat(maxLength + excess - 1)}"`;
  if (typeof maxItems === 'number') return listOf(maxItems + excess, '{}');
  return typeof maximum === 'number' ? String(maximum + excess) : null;
}

describe.each([...operations.values()].filter(({ body }) => body).map((one) => [one.id, one] as const))(
  'the body of %s',
  (id, operation) => {
    const places = placesIn(operation.body!.schema);
    const checkedPlaces = signed.includes(id) ? [] : places;
    const seed = firstSeed + places.length;

    it('is refused if it is nested too deeply anywhere', async () => {
      const depths = fc.integer({ min: jsonLimits.depthMax + 1, max: Math.min(10_000, operation.bodyBytesMax / 8) });
      const brackets = fc.constantFrom(['[', ']'], ['{"a":', '}']);
      await fc.assert(
        fc.property(fc.constantFrom(...places), depths, brackets, async (place, depth, [open, close]) => {
          const { status, errors } = await send(
            operation,
            bodyWith(place, `${open.repeat(depth)}1${close.repeat(depth)}`),
          );
          expect([status, errors.at(-1)?.reason]).toEqual([400, 'body-too-deep']);
        }),
        { seed, numRuns: 3 },
      );
    });

    it('is refused if it, or any of its values, is too long', async () => {
      expect((await send(operation, `"${'x'.repeat(operation.bodyBytesMax - 1)}"`)).status).toBe(413);
      const excesses = await fc.sample(fc.integer({ min: 1, max: 1_000 }), { seed, numRuns: places.length });
      for (const [at, place] of checkedPlaces.entries()) {
        const value = tooLong(place, excesses[at]!);
        if (value === null) continue;
        const body = bodyWith(place, value);
        const { status, errors } = await send(operation, body);
        if (Buffer.byteLength(body) > operation.bodyBytesMax) expect(status).toBe(413);
        else
          expect([status, errors.map(({ path }) => path)]).toEqual([400, expect.arrayContaining([pointerOf(place)])]);
      }
    });

    const lists = checkedPlaces.filter(({ types }) => types.includes('array'));
    if (lists.length === 0) return;

    it('is refused with a short response if every row of a list is wrong', async () => {
      const wrongRows = fc.constantFrom('{"?":1}', '[[]]', '-1.5', 'true');
      for (const list of lists)
        await fc.assert(
          fc.property(wrongRows, async (row) => {
            const length = Math.min(Number(list.schema['maxItems']), Math.floor(operation.bodyBytesMax / 10), 5_000);
            const { status, errors } = await send(operation, bodyWith(list, listOf(length, row)));
            expect(status).toBe(400);
            expect(errors.some(({ path }) => path.startsWith(`${pointerOf(list)}/0`))).toBe(true);
            expect(errors.length).toBeLessThanOrEqual(errorsMax);
          }),
          { seed, numRuns: 3 },
        );
    });
  },
);

it('an operation that takes no JSON refuses it, however deeply it is nested', async () => {
  const takesNoJson = ({ method, body, bodyTypes }: Operation) =>
    method !== 'GET' && !body && !bodyTypes.includes('application/octet-stream');
  const unrefused = [];
  for (const operation of [...operations.values()].filter(takesNoJson)) {
    const { status } = await send(operation, '['.repeat(5_000) + ']'.repeat(5_000));
    if (status !== 400 && status !== 415) unrefused.push(`${operation.id}: ${status}`);
  }
  expect(unrefused).toEqual([]);
});
