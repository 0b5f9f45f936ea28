import { describe, expect, it } from '@jest/globals';

import { exposure, readReach, urlForBuyers, urlHere } from './reach.js';

const own = ['192.168.1.20', 'fd00::20'];

describe('the reach of a development platform', () => {
  it('is only this machine by default', () => {
    const reach = readReach(undefined, undefined, own);
    expect([urlHere(reach, 80), urlForBuyers(reach, 80, own), exposure(reach, 80)]).toEqual([
      'http://127.0.0.1:80',
      'http://127.0.0.1:80',
      null,
    ]);
  });

  it.each([
    ['0.0.0.0', 'http://127.0.0.1:80', 'http://192.168.1.20:80'],
    ['192.168.1.20', 'http://192.168.1.20:80', 'http://192.168.1.20:80'],
    ['fd00::20', 'http://[fd00::20]:80', 'http://[fd00::20]:80'],
  ])('includes the network with --host %s, and the output warns about it', (host, here, outside) => {
    const reach = readReach(host, [], own);
    expect([urlHere(reach, 80), urlForBuyers(reach, 80, own)]).toEqual([here, outside]);
    expect(exposure(reach, 80)).toContain('log in there as anybody');
  });

  it.each(['10.9.9.9', 'phone', '', '192.168.1.20:8080'])('is refused if --host is %j', (host) => {
    expect(() => readReach(host, [], own)).toThrow(/not an address of this machine; it has 0\.0\.0\.0 \(all\), 192/);
  });

  it.each(['shop.example', 'http://shop.example/', 'http://shop.example/page', '*', 'ftp://shop.example', 'null'])(
    'is refused if --cors is %j',
    (origin) => {
      expect(() => readReach('0.0.0.0', [origin], own)).toThrow(/is not an origin: use scheme, host and port only/);
    },
  );
});
