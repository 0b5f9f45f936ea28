import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import type { CaseResponse, BadCase, World } from './bad-input/bad-case.js';
import { jsonCases } from './bad-input/json-cases.js';
import { stateCases, statesNotHere } from './bad-input/state-cases.js';
import { tokenCases, tokensNotHere } from './bad-input/token-cases.js';
import { transportCases } from './bad-input/transport-cases.js';
import { valueCases, valuesNotHere } from './bad-input/value-cases.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { sharedPlatform, type Platform } from '../support/platform.js';
import { UntouchedRecords } from '../support/inspection/untouched-records.js';

const everyCase = [...transportCases, ...jsonCases, ...valueCases, ...tokenCases, ...stateCases];
const slowCases = everyCase.filter(({ waits }) => waits);
const cases = [...everyCase.filter(({ waits }) => !waits), ...slowCases];
const notHere = [...valuesNotHere, ...tokensNotHere, ...statesNotHere];

describe('promise: bad input gets a clear answer and changes nothing', () => {
  let platform: Platform;
  let records: UntouchedRecords;
  let world: World;
  let slowResponses: Map<BadCase, Promise<CaseResponse>>;
  const report: string[] = [];

  beforeAll(async () => {
    platform = await sharedPlatform();
    records = await UntouchedRecords.watch(platform.run.postgres.url);
    world = await makeWorld(platform);
    // These wait for the gateway's time-outs while the other cases run.
    slowResponses = new Map(slowCases.map((slow) => [slow, slow.go(world)]));
  });
  afterAll(async () => {
    await records?.stop();
    await platform?.stop();
    const file = path.join(repositoryRoot(), '.floodgate', 'bad-input.md');
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(
      file,
      [
        '| case | sent | expected | got |',
        '|---|---|---|---|',
        ...report,
        ...notHere.map(({ n, why }) => `| ${n} | - | elsewhere | ${why} |`),
      ].join('\n') + '\n',
    );
    console.info(
      `bad input: ${report.length} requests of ${new Set(cases.map(({ n }) => n)).size} cases, listed in ${file}`,
    );
  });

  const settled = async (): Promise<void> => {
    await eventually(async () => expect(await world.api.audit(world.saleId)).toMatchObject({ verdict: 'clean' }));
  };

  it('every number of the catalogue has test cases, or a reason why not', () => {
    const numbers = [...cases, ...notHere].map(({ n }) => n);
    expect([...new Set(numbers)].sort((a, b) => a - b)).toEqual(Array.from({ length: 120 }, (_, i) => i + 1));
    expect(notHere.filter(({ n }) => cases.some((other) => other.n === n))).toEqual([]);
  });

  it.each(cases.map((one) => [`${one.n}: ${one.sent}`, one] as const))('%s', async (_, one) => {
    const before = one.sells ? null : await records.read();
    const response = await (slowResponses.get(one) ?? one.go(world));
    const code = codeOf(response);
    report.push(
      `| ${one.n} | ${one.sent.replaceAll('|', '\\|')} | ${wanted(one)} | ${response.status}${code ? ` ${code}` : ''} |`,
    );
    expect([one.status].flat()).toContain(response.status);
    if (one.code) expect([one.code].flat()).toContain(code);
    expectManners(response);
    await one.also?.(response, world);
    if (before !== null) expect(await records.read()).toBe(before);
    else await settled();
  });

  it('after all cases, every unit of the sale is accounted for', async () => {
    await settled();
    expect(await world.api.audit(world.saleId)).toMatchObject({
      oversold: 0,
      lost: 0,
      duplicated: 0,
      unexplained: 0,
      redisEqualsPostgres: true,
    });
  });
});

/** Checks that a response shows no internals, and that a temporary refusal says when to retry. */
function expectManners({ status, headers, text }: CaseResponse): void {
  expect(text).not.toMatch(/\n\s+at |node_modules|\.(ts|js|lua|sql):\d|ECONN|duplicate key|syntax error/);
  if (status === 429 || status === 503) expect(headers['retry-after']).toMatch(/^\d+$/);
  if (status >= 400) expect(headers['content-type']).toBe('application/problem+json');
}

const codeOf = ({ text }: CaseResponse): string | undefined => /"code":"([A-Z_]+)"/.exec(text)?.[1];
const wanted = ({ status, code }: BadCase): string =>
  `${[status].flat().join(' or ')}${code ? ` ${[code].flat().join(' or ')}` : ''}`;

async function makeWorld({ run }: Platform): Promise<World> {
  const api = new Api(run);
  const sale = await api.armedSale([{ quota: 60 }, { quota: 5, perAccount: 1 }]);
  const other = await api.armedSale([{ quota: 5 }]);
  const buyer = api.buyer();
  const payer = api.buyer();
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const orderId = expectStatus(202, await buyer.reserve(sale.id, items)).reservationId as string;
  const paidId = expectStatus(202, await payer.reserve(sale.id, items)).reservationId as string;
  await Promise.all([buyer.until(orderId, ['ORDERED']), payer.until(paidId, ['ORDERED'])]);
  await payer.pay(paidId);
  return {
    api,
    saleId: sale.id,
    otherSaleId: other.id,
    itemIds: [sale.items[0]!.id, sale.items[1]!.id],
    otherItemId: other.items[0]!.id,
    skuId: sale.items[0]!.skuId,
    buyer,
    entryToken: await buyer.entryToken(sale.id),
    orderId,
    paid: { buyer: payer, orderId: paidId },
    webhookSecret: run.sandboxPayment.webhookSecret,
  };
}
