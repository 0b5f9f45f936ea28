import { describe, expect, it } from '@jest/globals';
import { OutboundClient, OutboundFailedError, OutboundRefusedError } from './outbound.client.js';
import { isPublicAddress } from './public-address.js';

const internet = [
  '8.8.8.8',
  '1.1.1.1',
  '100.63.255.255',
  '100.128.0.1',
  '172.15.0.1',
  '172.32.0.1',
  '192.169.0.1',
  '2606:4700::1111',
  '2a00:1450:4001::1',
  '64:ff9b::808:808',
];
const inside = [
  '0.0.0.0',
  '10.0.0.1',
  '100.64.0.1',
  '100.127.255.255',
  '127.0.0.1',
  '127.8.8.8',
  '169.254.169.254',
  '172.16.0.1',
  '172.31.255.255',
  '192.0.0.8',
  '192.168.1.1',
  '198.18.0.1',
  '224.0.0.1',
  '255.255.255.255',
  '::',
  '::1',
  '::ffff:127.0.0.1',
  '::ffff:8.8.8.8',
  '::127.0.0.1',
  '64:ff9b::a9fe:a9fe',
  '64:ff9b::a00:1',
  '64:ff9b::7f00:1',
  '2002:7f00:1::',
  '2001:db8::1',
  '2001::1',
  'fc00::1',
  'fd12::1',
  'fe80::1',
  'fe80::1%eth0',
  'fec0::1',
  'ff02::1',
  '',
];

describe('the open internet', () => {
  it.each(internet)('has %s', (address) => expect(isPublicAddress(address)).toBe(true));
  it.each(inside)('does not have %s', (address) => expect(isPublicAddress(address)).toBe(false));
});

describe('an internal host that an operator has listed', () => {
  const listedOrigins = ['http://orders.corp:8080', 'https://10.1.2.3', 'http://localhost:4010'];
  const check = (url: string, ...addresses: string[]) =>
    new OutboundClient({ reach: 'public', listedOrigins, resolve: async () => addresses }).check(url);

  it.each([
    ['http://orders.corp:8080/hook', '10.0.0.7'],
    ['http://ORDERS.corp:8080/hook', 'fd12::7'],
    ['https://10.1.2.3:443/hook', ''],
    ['http://localhost:4010/hook', '127.0.0.1'],
  ])('is accepted as %s', async (url, address) => {
    await expect(check(url, address)).resolves.toBeUndefined();
  });

  it.each([
    'http://orders.corp:8081/',
    'https://orders.corp:8080/',
    'https://billing.corp/',
    'http://orders.corp.example:8080/',
    'http://10.0.0.7:8080/',
    'http://a:b@orders.corp:8080/',
  ])('does not open %s', async (url) => {
    await expect(check(url, '10.0.0.7')).rejects.toThrow(OutboundRefusedError);
  });

  it.each([
    '169.254.169.254',
    '::ffff:169.254.169.254',
    'fe80::1',
    '100.100.100.200',
    'fd00:ec2::254',
    '127.0.0.1',
    '0.0.0.0',
  ])('is refused once its name leads to %s', async (address) => {
    await expect(check('http://orders.corp:8080/', '10.0.0.7', address)).rejects.toThrow(OutboundRefusedError);
  });

  it('is refused if it is one of our own servers under another name or its address', async () => {
    const resolve = async (host: string) => (host === 'orders.corp' ? ['10.0.0.7'] : ['10.96.0.5']);
    const aliases = ['http://10.96.0.5', 'http://gateway.floodgate.svc.cluster.local'];
    const client = new OutboundClient({
      reach: 'public',
      listedOrigins: [...listedOrigins, ...aliases],
      ownHosts: ['gateway'],
      resolve,
    });
    for (const url of aliases) await expect(client.check(url)).rejects.toThrow("Floodgate's own services");
    await expect(client.check('http://orders.corp:8080')).resolves.toBeUndefined();
  });
});

describe('a URL that a user entered', () => {
  const client = (addresses: string[]) => new OutboundClient({ reach: 'public', resolve: async () => addresses });

  it.each([
    'http://shop.example/',
    'ftp://shop.example/',
    'gopher://shop.example/',
    'file:///etc/passwd',
    'data:text/plain,x',
    'https://user@shop.example/',
    'https://a:b@shop.example/',
    'shop.example',
    '',
    'https://127.0.0.1/',
    'https://[::1]/',
    'https://[::ffff:127.0.0.1]/',
    'https://169.254.169.254/latest/meta-data',
    'https://0xA9FEA9FE/',
    'https://2852039166/',
    'https://0251.0376.0251.0376/',
    'https://127.1/',
    'https://[fd00::1]/',
  ])('%s is refused when it is saved and when it is called', async (url) => {
    await expect(client(['8.8.8.8']).check(url)).rejects.toThrow(OutboundRefusedError);
    await expect(client(['8.8.8.8']).request(url)).rejects.toThrow(OutboundRefusedError);
  });

  it.each([[['10.0.0.1']], [['8.8.8.8', '127.0.0.1']], [['::1']], [['2606:4700::1111', 'fe80::1']]])(
    'is refused if its name has the addresses %j',
    async (addresses) => {
      await expect(client(addresses).request('https://shop.example/')).rejects.toThrow(OutboundRefusedError);
    },
  );

  it('is accepted if all its addresses are public', async () => {
    await expect(
      client(['8.8.8.8', '2606:4700::1111']).check('https://shop.example:8443/hook?x=1'),
    ).resolves.toBeUndefined();
  });

  it('may be tried again if its name cannot be looked up', async () => {
    await expect(client([]).check('https://shop.example/')).rejects.toThrow(OutboundFailedError);
    const broken = new OutboundClient({
      reach: 'public',
      resolve: async () => {
        throw new Error('SERVFAIL');
      },
    });
    await expect(broken.check('https://shop.example/')).rejects.toThrow(OutboundFailedError);
  });
});
