import { BlockList, isIPv4, isIPv6 } from 'node:net';

/** Special-purpose networks of the IANA registries, which are not on the internet. 169.254.169.254 is a cloud's metadata server. */
const specialV4 = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.0.0.0/24',
  '192.0.2.0/24',
  '192.88.99.0/24',
  '192.168.0.0/16',
  '198.18.0.0/15',
  '198.51.100.0/24',
  '203.0.113.0/24',
  '224.0.0.0/4',
  '240.0.0.0/4',
];
/** The only IPv6 range in public use. Loopback, link-local, ULA, multicast and mapped IPv4 (::ffff:0:0/96) are outside it. */
const globalV6 = '2000::/3';
const specialV6 = ['2001::/23', '2001:db8::/32', '2002::/16', '3fff::/20'];

/** In an IPv6-only network, DNS gives each IPv4 host such an address, which is as public as the IPv4 address in it. */
function throughNat64(networkV4: string): string {
  const [address, bits] = networkV4.split('/');
  return `64:ff9b::${address}/${96 + Number(bits)}`;
}

const special = networks([...specialV4, ...specialV4.map(throughNat64), ...specialV6]);
const global = networks([globalV6, throughNat64('0.0.0.0/0')]);
const privateNetworks = networks([
  '10.0.0.0/8',
  '100.64.0.0/10',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '198.18.0.0/15',
  'fc00::/7',
]);
/** Alibaba Cloud, AWS and Google Cloud have metadata servers inside private ranges too. */
const metadataServers = networks(['100.100.100.200/32', 'fd00:ec2::/32', 'fd20:ce::254/128']);
const loopback = networks(['127.0.0.0/8', '::1/128']);

/** Whether an address is on the internet; false for text that is no address. */
export function isPublicAddress(address: string): boolean {
  if (isIPv4(address)) return !special.check(address, 'ipv4');
  return isIPv6(address) && !address.includes('%') && global.check(address, 'ipv6') && !special.check(address, 'ipv6');
}

/** Whether an address is public or in a private network. Link-local addresses and the clouds' metadata servers are neither. */
export function isPublicOrPrivateAddress(address: string): boolean {
  return isPublicAddress(address) || (isIn(privateNetworks, address) && !isIn(metadataServers, address));
}

export const isLoopbackAddress = (address: string): boolean => isIn(loopback, address);

function isIn(blocks: BlockList, address: string): boolean {
  return isIPv4(address) ? blocks.check(address, 'ipv4') : isIPv6(address) && blocks.check(address, 'ipv6');
}

function networks(list: readonly string[]): BlockList {
  const blocks = new BlockList();
  for (const entry of list) {
    const [address = '', bits] = entry.split('/');
    blocks.addSubnet(address, Number(bits), isIPv6(address) ? 'ipv6' : 'ipv4');
  }
  return blocks;
}
