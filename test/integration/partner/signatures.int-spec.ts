import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { eventually } from '@floodgate/platform/testing';
import { validSecrets } from '../../../apps/order/src/partner/account/partner.secrets.js';
import { signatureOf, type SignedCall } from '../../../tools/scenario/src/partner/partner-client.js';
import { merchant, PartnerStage, type Caller } from './partner-stage.js';
import { PretendDouyin } from './pretend-douyin.js';
import { NonceStore } from '../../../apps/order/src/partner/call/nonce.store.js';

jest.setTimeout(60_000);

const refused = { status: 401, code: 'BAD_SIGNATURE' };
const accepted = { items: [] };
const douyin = new PretendDouyin();
let stage: PartnerStage;
let partner: Caller;
beforeAll(async () => {
  stage = await PartnerStage.start();
  partner = await stage.save({});
}, 120_000);
afterAll(async () => {
  await stage?.stop();
  await douyin.stop();
});

const query = (caller = partner): SignedCall => stage.signed(caller, 'POST', 'query', { ids: ['x'] });
const own = (name: string) => ({ actor: merchant, merchantId: null, name });

describe("a partner's request", () => {
  const signedAt = (seconds: number): SignedCall => ({
    ...query(),
    signature: signatureOf(partner.secret, query(), { time: Math.floor(Date.now() / 1_000) + seconds }),
  });
  const refund = (id: string): SignedCall => stage.signed(partner, 'POST', `${id}/refund`, {});

  it.each<[string, () => SignedCall]>([
    ['no signature', () => ({ ...query(), signature: '' })],
    ['another secret', () => query({ ...partner, secret: 'another' })],
    ['a changed body', () => ({ ...query(), body: '{"ids":["y"]}' })],
    ['a changed nonce', () => ({ ...query(), signature: query().signature.replace('n=', 'n=0') })],
    ['the signature of another order', () => ({ ...refund('a'), path: refund('b').path })],
    ['an old signature', () => signedAt(-330)],
    ['a signature of the future', () => signedAt(330)],
    ['an unknown name', () => query({ ...partner, name: 'nobody' })],
  ])('is refused with %s', async (_, call) => {
    expect(await stage.send(call())).toEqual(refused);
  });

  it('cannot be replayed, not even at the same time', async () => {
    const call = signedAt(-200);
    const [, ...answers] = await Promise.all([query(), call, call, call, call].map((one) => stage.send(one)));
    expect([...answers, await stage.send(call)]).toEqual([accepted, refused, refused, refused, refused]);
    // Requests may arrive one by one. Here the first nonce keeps the store busy, so the others share a statement.
    const nonces = stage.services.order.service.get(NonceStore);
    const used = ['first', 'twice', 'twice'].map((nonce) => nonces.use('in-one-batch', nonce));
    expect(await Promise.all(used)).toEqual([true, true, false]);
  });

  it('may have two secrets during a rotation, and none after the removal', async () => {
    const { name, secret } = await stage.save({});
    const rotate = () => stage.ask('change-partner-secret', { ...own(name), secret: null });
    const answers = (secrets: string[]) => Promise.all(secrets.map((one) => stage.send(query({ name, secret: one }))));
    const secrets = [secret, (await rotate()).secret];
    expect(await answers(secrets)).toEqual([accepted, accepted]);
    secrets.push((await rotate()).secret);
    expect(await answers(secrets)).toEqual([refused, accepted, accepted]);
    await stage.ask('remove-partner', own(name));
    expect(await answers(secrets)).toEqual([refused, refused, refused]);
  });

  it('cannot have the old secret after its time', () => {
    const secrets = { now: 'new', before: { secret: 'old', untilMs: 1_000 } };
    expect([validSecrets(secrets, 999), validSecrets(secrets, 1_000)]).toEqual([['new', 'old'], ['new']]);
  });
});

describe('a partner', () => {
  const stranger = { ...merchant, accountId: 'm-2' };

  it('belongs to one merchant, also after its removal', async () => {
    const { name } = await stage.save({});
    const foreign = { ...own(name), actor: stranger };
    expect(await stage.ask('change-partner-secret', { ...foreign, secret: null })).toMatchObject({ status: 404 });
    expect(await stage.ask('remove-partner', { ...foreign, merchantId: 'm-1' })).toMatchObject({ status: 403 });
    await stage.ask('remove-partner', own(name));
    expect(await stage.save(foreign)).toMatchObject({ status: 400, errors: [{ path: '/path/name' }] });
  });

  it('keeps its secret when it is changed, and never shows it again', async () => {
    const changed = await stage.save({ name: partner.name, skuIds: ['y'] });
    const listed = await stage.ask('list-partners', {
      actor: { accountId: 'o', roles: ['operator'] },
      merchantId: 'm-1',
    });
    expect(listed.items).toContainEqual({ ...changed, skuIds: ['y'] });
    expect(
      JSON.stringify([changed, listed, await stage.sql(`SELECT encode(sealed, 'escape') FROM partner`)]),
    ).not.toContain(partner.secret);
    expect(await stage.send(query())).toEqual(accepted);
  });

  it.each([
    ['/dialect', { dialect: 'other' }],
    ['/clientKey', { dialect: 'douyin', secret: douyin.secret }],
    ['/secret', { dialect: 'douyin', clientKey: 'k' }],
    ['/secret', { secret: douyin.secret }],
    ['/skuIds/1', { skuIds: ['x', ' '] }],
    ['/callbackUrl', { callbackUrl: 'ftp://127.0.0.1/' }],
  ])('is not saved with a wrong %s', async (path, changes) => {
    expect(await stage.save(changes)).toMatchObject({ status: 400, errors: [{ path }] });
  });

  it('is not saved as the eleventh of its merchant', async () => {
    const answers = await Promise.all(Array.from({ length: 11 }, () => stage.save({ actor: stranger })));
    expect(answers.filter(({ status }) => status === 400)).toHaveLength(1);
  });
});

describe('Douyin', () => {
  const name = 'douyin';
  let skuIds: [open: string, later: string];
  beforeAll(async () => {
    skuIds = [(await stage.sale()).skuId, (await stage.sale({ opensAtMs: Date.now() + 400_000 })).skuId];
    const { clientKey, secret } = douyin;
    await stage.save({ name, dialect: 'douyin', skuIds, clientKey, secret, callbackUrl: await douyin.start() });
  });

  /** Returns `data` of the answer, which a problem document does not have. */
  async function call(what: string, content: object, signing = {}): Promise<any> {
    const { body, ...sent } = douyin.signed(name, what, content, signing);
    const ask = { ...sent, name, call: what, orderId: null, body: Buffer.from(body).toString('base64') };
    return (await stage.ask('partner-call', ask)).data;
  }
  const until = (what: string, content: object, expected: Record<string, unknown>): Promise<any> =>
    eventually(async () => {
      const answer = await call(what, content);
      expect(answer).toMatchObject(expected);
      return answer;
    });
  const wanted = (count: number, skuId = skuIds[0]) => ({
    order_id: randomUUID(),
    count,
    third_sku_id: skuId,
    sku: { third_sku_id: skuId },
  });

  it('pre-orders, gets codes, refunds and asks', async () => {
    const body = wanted(3);
    const id = body.order_id;
    await until('pre-order', body, { error_code: 0, ext_order_id: id });
    const paid = { ...body, open_id: 'u1', amount: { pay_amount: 600 } };
    const { codes } = await until('issue', paid, { error_code: 0, result: 1 });
    await stage.redeem(codes[0]);
    const refund = (code: string) => call('refund', { order_id: id, certificates: [{ certificate_id: 'c', code }] });
    const results = [await refund(codes[0]), await refund(codes[1]), await refund(codes[1])];
    expect(results).toMatchObject([{ result: 2 }, { result: 1 }, { result: 1 }]);
    for (const [result, refunded] of [
      [2, 1],
      [1, 2],
    ]) {
      const notice = { order_id: id, notice_list: [{ code: codes[2], audit_result: result }] };
      expect(await call('refund-notice', notice)).toMatchObject({ error_code: 0 });
      const counts = { total_quantity: 3, used_quantity: 1, refund_quantity: refunded };
      expect(await call('query', { order_ids: [id] })).toMatchObject({ result: { [id]: counts } });
    }
  });

  it('refunds an order whose codes it never got', async () => {
    const body = wanted(1);
    const { codes } = await until('issue', body, { result: 1 });
    expect(await call('refund', { order_id: body.order_id, certificates: [{ code: '' }] })).toMatchObject({
      result: 1,
    });
    expect(await stage.redeem(codes[0])).toMatchObject({ status: 409 });
  });

  it('gets refusals with its own codes', async () => {
    expect(await call('pre-order', wanted(1, 'unknown'))).toMatchObject({ error_code: 1 });
    await until('pre-order', wanted(1, skuIds[1]), { error_code: 3 });
    expect(await call('issue', wanted(1, 'unknown'))).toMatchObject({ error_code: 0, result: 2 });
    expect(await call('issue', wanted(0))).toMatchObject({
      error_code: 20,
      description: expect.stringContaining('/count'),
    });
  });

  it('is refused with forged, old and replayed signatures', async () => {
    const atMs = Date.now();
    const errors: number[] = [];
    for (const signing of [{ secret: 'another' }, { atMs: atMs - 330_000 }, { atMs }, { atMs }])
      errors.push((await call('query', { order_ids: ['x'] }, signing)).error_code);
    expect(errors).toEqual([20, 20, 0, 20]);
  });

  it('gets late codes at its API, and no callback about a redeemed code', async () => {
    const body = wanted(1);
    const id = body.order_id;
    const untilDone = () =>
      eventually(async () => expect(await stage.sql('SELECT FROM partner_task WHERE order_id = $1', id)).toEqual([]));
    await until('pre-order', body, { error_code: 0 });
    expect(await stage.whileLocked(id, () => call('issue', body))).toMatchObject({ error_code: 0, result: 0 });
    await untilDone();
    const { codes } = await call('issue', body);
    const sent = () => douyin.results.splice(0).filter((one: any) => one.order_id === id);
    expect(sent()).toContainEqual({ order_id: id, third_order_id: id, result: 1, codes });
    await stage.redeem(codes[0]);
    await untilDone();
    expect(sent()).toEqual([]);
  });
});
