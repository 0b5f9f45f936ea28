import { TcpProxy } from '@floodgate/platform/testing';
import { once } from 'node:events';
import net from 'node:net';

/**
 * Message types of Erlang's port mapper (epmd): the question for a node's port; its response, whose third and fourth bytes are the
 * port; and the question for all names, whose response begins with the port of epmd itself.
 */
const portPlease = 122;
const portFollows = 119;
const namesPlease = 110;

/**
 * Connections between RabbitMQ nodes that a test can cut. Each node has its own port mapper. It answers like the real one, but
 * instead of another node's port it returns that of a proxy between these two nodes.
 */
export class BrokerLinks {
  private readonly mappers: net.Server[] = [];
  private readonly ways = new Map<string, Promise<TcpProxy>>();
  private readonly alone = new Set<string>();

  /** @param epmdPort the port of the real port mapper, at which the nodes register */
  constructor(private readonly epmdPort: number) {}

  /** @returns the port of the mapper for the node of this name (without its host) */
  async mapperFor(node: string): Promise<number> {
    const mapper = net.createServer((client) => void this.request(node, client));
    this.mappers.push(mapper);
    mapper.listen(0, '127.0.0.1').unref();
    await once(mapper, 'listening');
    return (mapper.address() as net.AddressInfo).port;
  }

  /** Cuts this node off from the others. */
  async cut(node: string): Promise<void> {
    this.alone.add(node);
    for (const way of await this.waysOf(node)) way.silence();
  }

  /** Ends {@link cut}. */
  async repair(node: string): Promise<void> {
    this.alone.delete(node);
    for (const way of await this.waysOf(node)) way.release();
  }

  async stop(): Promise<void> {
    for (const way of await Promise.all(this.ways.values())) await way.stop();
    for (const mapper of this.mappers) mapper.close();
  }

  private waysOf(node: string): Promise<TcpProxy[]> {
    return Promise.all([...this.ways].filter(([ends]) => ends.split(' ').includes(node)).map(([, way]) => way));
  }

  private async request(from: string, client: net.Socket): Promise<void> {
    const epmd = net.connect(this.epmdPort, '127.0.0.1');
    for (const [socket, other] of [
      [client, epmd],
      [epmd, client],
    ] as const)
      socket.on('error', () => other.destroy()).on('close', () => other.end());
    const [question] = (await once(client, 'data')) as [Buffer];
    epmd.write(question);
    const wanted = question.toString('latin1', 3);
    const ofAnother = question[2] === portPlease && wanted !== from;
    if (ofAnother || question[2] === namesPlease) {
      const [response] = (await once(epmd, 'data')) as [Buffer];
      if (!ofAnother) response.writeUInt32BE(client.localPort!);
      else if (response[0] === portFollows && response[1] === 0)
        response.writeUInt16BE((await this.way(from, wanted, response.readUInt16BE(2))).port, 2);
      client.write(response);
    }
    client.pipe(epmd).pipe(client); // A registered node stays connected while it runs.
  }

  /** Returns the proxy between two nodes. It is created only once, because a node keeps its port after a restart. */
  private way(from: string, to: string, port: number): Promise<TcpProxy> {
    const ends = `${from} ${to}`;
    const known = this.ways.get(ends);
    if (known) return known;
    const way = startProxy(port, this.alone.has(from) || this.alone.has(to));
    this.ways.set(ends, way);
    return way;
  }
}

async function startProxy(port: number, silent: boolean): Promise<TcpProxy> {
  const proxy = new TcpProxy(new URL(`tcp://127.0.0.1:${port}`));
  if (silent) proxy.silence();
  await proxy.start();
  return proxy;
}
