import { X509Certificate } from 'node:crypto';
import { rootCertificates } from 'node:tls';
import { describe, expect, it } from '@jest/globals';
import { fakeAuthority, makeCertificate, makeStamp, purposes } from '../../testing/fake-authority.js';
import type { Holder, StampOptions } from '../../testing/fake-authority.js';
import { checkTimeStamp, publicWitnessRoots } from './time-stamp.js';

const at = '2023-08-23T15:58:30.000Z';
const data = new TextEncoder().encode('the list');
const { root, chain } = await fakeAuthority();
const stamp = (options: Partial<StampOptions> = {}, text = 'the list') => makeStamp(text, { chain, at, ...options });
const check = async (token: Promise<Uint8Array>) => checkTimeStamp(await token, data, [root.pem]);
const signerOf = (issuer: Holder, more = {}) =>
  makeCertificate('Signer', { issuer, purposes: [purposes.timeStamping], ...more });
const stampBelow = async (issuer: Holder, ...more: Holder[]) =>
  stamp({ chain: [await signerOf(issuer), issuer, ...more] });

describe('the check of a time stamp', () => {
  it('trusts a stamp that leads to a root of the checker, and adds its inaccuracy to its time', async () => {
    const atMs = Date.parse(at);
    const found = await check(stamp({ accuracySeconds: 2 }));
    expect(found).toEqual({ is: 'trusted', atMs, latestAtMs: atMs + 2_000, authority: 'Test Witness' });
    expect(await check(stamp())).toMatchObject({ latestAtMs: atMs + 1_000 });
  });

  it('trusts a root that an older one has signed too, and a certificate that has expired since', async () => {
    const older = await makeCertificate('Older Root', { isCa: true });
    const crossed = await makeCertificate('Test Root', { issuer: older, keys: root.keys, isCa: true });
    const signer = await signerOf(chain[1], { until: '2024-01-01' });
    expect(await check(stamp({ chain: [signer, crossed, chain[1]] }))).toMatchObject({ is: 'trusted' });
  });

  it.each<[string, () => Promise<Uint8Array>]>([
    ['is about other data', () => stamp({}, 'another list')],
    ['is a signed message of another type', () => stamp({ contentType: '1.2.840.113549.1.7.1' }, 'another list')],
    ['uses SHA-1', () => stamp({ hash: 'sha1' })],
    ['is signed with another key', () => stamp({ chain: [{ ...chain[0], keys: root.keys }, chain[1]] })],
    ['has too many certificates', () => stamp({ chain: [...chain, ...Array<Holder>(9).fill(root)] })],
    ['is cut off', async () => (await stamp()).slice(0, -1)],
    ['is empty', async () => new Uint8Array()],
    [
      'was dated back',
      async () => {
        const token = Buffer.from(await stamp());
        token.write('2022', token.indexOf('20230823155830'));
        return token;
      },
    ],
  ])('refuses a stamp that %s', async (_name, make) => {
    expect(await check(make())).toMatchObject({ is: 'invalid' });
  });

  it.each<[string, () => Promise<Uint8Array>]>([
    [
      'brings its own root, of the same name',
      async () => stampBelow(await makeCertificate('Test Root', { isCa: true })),
    ],
    ['has no right to sign certificates', async () => stampBelow(await makeCertificate('Shop', { issuer: root }))],
    [
      'may sign only for web servers',
      async () =>
        stampBelow(await makeCertificate('Web', { issuer: root, isCa: true, purposes: [purposes.webServer] })),
    ],
    ['is a web server', async () => stamp({ chain: [await signerOf(root, { purposes: [purposes.webServer] })] })],
    ['has no purpose', async () => stamp({ chain: [await signerOf(root, { purposes: undefined })] })],
    ['had expired', async () => stamp({ chain: [await signerOf(root, { until: '2021-01-01' })] })],
    [
      'has certificates that sign each other',
      async () => {
        const first = await makeCertificate('One', { isCa: true });
        const other = await makeCertificate('Other', { issuer: first, isCa: true });
        return stampBelow(await makeCertificate('One', { issuer: other, keys: first.keys, isCa: true }), other);
      },
    ],
  ])('does not know an authority that %s', async (_name, make) => {
    expect(await check(make())).toMatchObject({ is: 'unknown-authority' });
  });

  it("trusts by default only roots of Node's own store", async () => {
    const fingerprint = (pem: string): string => new X509Certificate(pem).fingerprint256;
    expect(rootCertificates.map(fingerprint)).toEqual(expect.arrayContaining(publicWitnessRoots.map(fingerprint)));
    expect(await checkTimeStamp(await stamp(), data)).toMatchObject({ is: 'unknown-authority' });
  });

  it('names a root that is no certificate', async () => {
    await expect(checkTimeStamp(await stamp(), data, ['a key'])).rejects.toThrow('a certificate in PEM');
  });
});
