import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { callOf } from '@floodgate/platform/testing';
import { validSecrets } from '../../../apps/order/src/delivery/partner/account/partner-secrets.js';
import { signatureOf, type SignedCall } from '../../../tools/scenario/src/partner/partner-client.js';
import { merchant, PartnerStage, type Caller } from './partner-stage.js';
import { NonceStore } from '../../../apps/order/src/delivery/partner/call/nonce.store.js';

jest.setTimeout(60_000);

const refused = { status: 401, code: 'BAD_SIGNATURE' };
const accepted = { items: [] };
const given = 'the-secret-of-douyin';
let stage: PartnerStage;
let partner: Caller;
beforeAll(async () => {
  stage = await PartnerStage.start();
  partner = await stage.save({});
}, 120_000);
afterAll(() => stage?.stop());

const query = (caller = partner): SignedCall => stage.signed(caller, 'POST', 'query', { ids: ['x'] });
const own = (name: string) => ({ actor: merchant, path: { name } });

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
    const [, ...responses] = await Promise.all([query(), call, call, call, call].map((one) => stage.send(one)));
    expect([...responses, await stage.send(call)]).toEqual([accepted, refused, refused, refused, refused]);
    // Requests may arrive one by one. Here the first nonce keeps the store busy, so the others share a statement.
    const nonces = stage.services.order.service.get(NonceStore);
    const used = ['first', 'twice', 'twice'].map((nonce) => nonces.use('in-one-batch', nonce));
    expect(await Promise.all(used)).toEqual([true, true, false]);
  });

  it('may have two secrets during a rotation, and none after the removal', async () => {
    const { name, secret } = await stage.save({});
    const rotate = () => stage.request('changePartnerSecret', callOf(own(name)));
    const responds = (secrets: string[]) => Promise.all(secrets.map((one) => stage.send(query({ name, secret: one }))));
    const secrets = [secret, (await rotate()).secret];
    expect(await responds(secrets)).toEqual([accepted, accepted]);
    secrets.push((await rotate()).secret);
    expect(await responds(secrets)).toEqual([refused, accepted, accepted]);
    await stage.request('removePartner', callOf(own(name)));
    expect(await responds(secrets)).toEqual([refused, refused, refused]);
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
    expect(await stage.request('changePartnerSecret', callOf(foreign))).toMatchObject({ status: 404 });
    expect(await stage.request('removePartner', callOf({ ...foreign, query: { merchantId: 'm-1' } }))).toMatchObject({
      status: 403,
    });
    await stage.request('removePartner', callOf(own(name)));
    expect(await stage.save({ actor: stranger, name })).toMatchObject({
      status: 400,
      errors: [{ path: '/path/name' }],
    });
  });

  it('keeps its secret when it is changed, and never shows it again', async () => {
    const changed = await stage.save({ name: partner.name, skuIds: ['y'] });
    const listed = await stage.request(
      'listPartners',
      callOf({ actor: { accountId: 'o', roles: ['operator'] }, query: { merchantId: 'm-1' } }),
    );
    expect(listed.items).toContainEqual({ ...changed, skuIds: ['y'] });
    expect(
      JSON.stringify([changed, listed, await stage.sql(`SELECT encode(sealed, 'escape') FROM partner`)]),
    ).not.toContain(partner.secret);
    expect(await stage.send(query())).toEqual(accepted);
  });

  it.each([
    ['/dialect', { dialect: 'other' }],
    ['/clientKey', { dialect: 'douyin', secret: given }],
    ['/secret', { dialect: 'douyin', clientKey: 'k' }],
    ['/secret', { secret: given }],
    ['/storeId', { storeId: '1' }],
    ['/callbackUrl', { dialect: 'douyin', clientKey: 'k', secret: given, storeId: '1', callbackUrl: null }],
    ['/skuIds/1', { skuIds: ['x', ' '] }],
    ['/callbackUrl', { callbackUrl: 'ftp://127.0.0.1/' }],
  ])('is not saved with a wrong %s', async (path, changes) => {
    expect(await stage.save(changes)).toMatchObject({ status: 400, errors: [{ path }] });
  });

  it('is not saved as the eleventh of its merchant', async () => {
    const responses = await Promise.all(Array.from({ length: 11 }, () => stage.save({ actor: stranger })));
    expect(responses.filter(({ status }) => status === 400)).toHaveLength(1);
  });
});
