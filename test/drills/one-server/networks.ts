import { execFileSync, type ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import path from 'node:path';

import { spawnOwned } from '../../../tools/local-platform/src/process/owned-process.js';

/** The part of a Compose file that describes its networks. */
export interface NetworkPlan {
  networks: Record<string, { internal?: boolean }>;
  services: Record<string, { networks: string[]; ports?: string[] }>;
}

const command = (line: string): void => void execFileSync('sh', ['-ec', line], { stdio: 'pipe' });

/**
 * The networks of a Compose file, built as Docker builds them: a bridge for each network, a namespace for each service, and NAT for
 * published ports and for the way out. The bridges are in a namespace of their own, which plays the server. Its only link leads to
 * this machine, which plays the internet. It has no default route and no DNS, so no packet can go further.
 */
export class Networks {
  /** An address block that is reserved for documentation. */
  private readonly link = 4 * randomInt(0, 64);
  /** The address at which the fakes listen. */
  readonly internet = `198.51.100.${this.link + 1}`;
  /** The public address of the server. */
  readonly server = `198.51.100.${this.link + 2}`;
  private readonly prefix = `fg${process.pid}`;
  private readonly namespaces: string[] = [];
  private readonly nameServers: ChildProcess[] = [];

  constructor(
    private readonly plan: NetworkPlan,
    private readonly folder: string,
  ) {}

  /**
   * @param names the host names of the internet, with their addresses
   * @returns podman's options for each service
   */
  create(names: Record<string, string>): Record<string, string[]> {
    this.createServer();
    const services = Object.keys(this.plan.services);
    writeFileSync(path.join(this.folder, 'nsswitch.conf'), 'passwd: files\ngroup: files\nhosts: files\n');
    writeFileSync(path.join(this.folder, 'resolv.conf'), 'nameserver 127.0.0.1\n');
    return Object.fromEntries(services.map((service) => [service, this.connect(service, names)]));
  }

  /** Plays Docker's name server for a service that does not read /etc/hosts. It knows only the names of that file. */
  serveNames(service: string): void {
    const hosts = `--addn-hosts=${path.join(this.folder, `${service}.hosts`)}`;
    const server =
      'dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --bind-interfaces --listen-address=127.0.0.11';
    const args = ['netns', 'exec', `${this.prefix}-${service}`, ...server.split(' '), hosts];
    const logFile = path.join(this.folder, 'dnsmasq.log');
    this.nameServers.push(spawnOwned({ command: 'ip', args, env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' }, logFile }));
  }

  remove(): void {
    for (const server of this.nameServers.splice(0)) server.kill();
    for (const name of this.namespaces.splice(0)) command(`ip netns delete ${name}`);
  }

  private createServer(): void {
    const { prefix } = this;
    this.addNamespace(prefix);
    command(`ip link add ${prefix} type veth peer name uplink netns ${prefix}
      ip address add ${this.internet}/30 dev ${prefix}
      ip link set ${prefix} up`);
    this.onServer(`ip address add ${this.server}/30 dev uplink
      ip link set uplink up
      echo 1 > /proc/sys/net/ipv4/ip_forward
      iptables --policy FORWARD DROP
      iptables --append FORWARD --match conntrack --ctstate DNAT,ESTABLISHED,RELATED --jump ACCEPT`);
    for (const [network, { internal }] of Object.entries(this.plan.networks)) {
      this.onServer(`ip link add ${network} type bridge
        ip address add ${this.subnetOf(network)}.1/24 dev ${network}
        ip link set ${network} up
        iptables --append FORWARD -i ${network} -o ${network} --jump ACCEPT`);
      if (!internal)
        this.onServer(`iptables --append FORWARD -i ${network} -o uplink --jump ACCEPT
          iptables --table nat --append POSTROUTING -s ${this.subnetOf(network)}.0/24 ! -o ${network} --jump MASQUERADE`);
    }
  }

  private connect(service: string, names: Record<string, string>): string[] {
    const { networks, ports = [] } = this.plan.services[service]!;
    const namespace = `${this.prefix}-${service}`;
    this.addNamespace(namespace);
    for (const network of networks) {
      const port = `v${this.addressOf(service, network).split('.').slice(2).join('-')}`;
      this.onServer(`ip link add ${port} master ${network} up type veth peer name ${network} netns ${namespace}`);
      command(`ip -n ${namespace} address add ${this.addressOf(service, network)}/24 dev ${network}
        ip -n ${namespace} link set ${network} up`);
    }
    const wayOut = networks.find((network) => !this.plan.networks[network]!.internal);
    if (wayOut) command(`ip -n ${namespace} route add default via ${this.subnetOf(wayOut)}.1`);
    for (const [, published, target] of wayOut ? ports.map((port) => port.split(':')) : [])
      this.onServer(
        `iptables --table nat --append PREROUTING -d ${this.server} -p tcp --dport ${published!} \\
          --jump DNAT --to ${this.addressOf(service, wayOut!)}:${target!}`,
      );
    const hostsFile = path.join(this.folder, `${service}.hosts`);
    const hosts = Object.entries({ localhost: '127.0.0.1', ...names, ...this.neighboursOf(networks) });
    writeFileSync(hostsFile, hosts.map(([name, address]) => `${address} ${name}\n`).join(''));
    const files = ['nsswitch.conf', 'resolv.conf'].map((name) => `${path.join(this.folder, name)}:/etc/${name}:ro`);
    return [
      ...['--network', `ns:/run/netns/${namespace}`, '--no-hosts'],
      ...[`${hostsFile}:/etc/hosts:ro`, ...files].flatMap((mount) => ['--volume', mount]),
    ];
  }

  /** Docker resolves only the names of services on a shared network. */
  private neighboursOf(networks: readonly string[]): Record<string, string> {
    return Object.fromEntries(
      Object.entries(this.plan.services).flatMap(([name, other]) => {
        const shared = networks.find((network) => other.networks.includes(network));
        return shared ? [[name, this.addressOf(name, shared)]] : [];
      }),
    );
  }

  private addNamespace(name: string): void {
    command(`ip netns add ${name}`);
    this.namespaces.push(name);
    command(`ip -n ${name} link set lo up`);
  }

  private onServer(lines: string): void {
    execFileSync('ip', ['netns', 'exec', this.prefix, 'sh', '-ec', lines], { stdio: 'pipe' });
  }

  private subnetOf(network: string): string {
    return `172.18.${Object.keys(this.plan.networks).indexOf(network)}`;
  }

  private addressOf(service: string, network: string): string {
    return `${this.subnetOf(network)}.${Object.keys(this.plan.services).indexOf(service) + 2}`;
  }
}
