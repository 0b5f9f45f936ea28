import { Server, type AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { Controller, Get, Module } from '@nestjs/common';
import { afterEach, expect, it, jest } from '@jest/globals';
import { bindAddress } from './bind-address.js';
import { bootService } from './run-service.js';

@Controller()
class PageController {
  @Get('page')
  page(): string {
    return 'ok';
  }
}

@Module({ controllers: [PageController] })
class PageModule {}

const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));
const cases: [host: string, reachedAt: string[]][] = hasIpv6
  ? [
      ['::', ['127.0.0.1', '[::1]']],
      ['::1', ['[::1]']],
    ]
  : [['::', ['127.0.0.1']]];

afterEach(() => void jest.restoreAllMocks());

it.each(cases)('a service on %s passes its probes and serves requests at %j', async (host, reachedAt) => {
  const service = await bootService(PageModule, {
    name: 'test',
    logLevel: 'silent',
    internalHost: host,
    internalPort: 0,
    host,
    http: { port: 0 },
  });
  try {
    const { port } = service.app.getHttpServer().address() as AddressInfo;
    const paths = [`${service.internalPort}/livez`, `${service.internalPort}/readyz`, `${port}/page`];
    for (const url of reachedAt.flatMap((address) => paths.map((path) => `http://${address}:${path}`)))
      expect([url, (await fetch(url)).status]).toEqual([url, 200]);
  } finally {
    await service.stop();
  }
});

it(':: means every IPv4 address where Node finds no IPv6', async () => {
  jest.spyOn(Server.prototype, 'address').mockReturnValue({ address: '0.0.0.0', family: 'IPv4', port: 1 });
  expect(await bindAddress('::')).toBe('0.0.0.0');
});
