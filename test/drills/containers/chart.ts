import { randomInt, randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import path from 'node:path';
import { pipeline } from 'node:stream';

import { afterAll, beforeAll, expect, it } from '@jest/globals';

import type { PrivateInfra } from '../../../tools/local-platform/src/infra/private-infra.js';
import { exampleFile, named, ofKind, template } from '../../deploy/manifests.js';
import { Api, expectStatus } from '../../support/api.js';
import type { Containers } from '../../support/servers/containers.js';
import { eventually } from '../../support/eventually.js';
import { uploadPicture } from '../../support/samples/picture-upload.js';
import { Outside } from '../production/outside.js';
import { Pods, type Pod } from '../production/pods.js';
import { RenderedSecrets, type Secret } from '../production/rendered-secrets.js';
import { secretsOf, serversIn } from './servers.js';

export const oneImage = 'localhost/floodgate:dev';
/** All pods share the machine's network. So each has an address of its own, and uses the ports of the chart. */
const network = `127.${randomInt(128, 192)}.${randomInt(1, 255)}`;
const services = ['gateway', 'promotion', 'seckill', 'order', 'fulfilment', 'notification'];
const addressOf = (name: string): string => `${network}.${[...services, 'identity', 'stripe'].indexOf(name) + 1}`;

/** @param prepared returns the engine, which has {@link oneImage} */
export function chartTests(prepared: () => Containers): void {
  const outside = new Outside();
  let folder: string;
  let containers: Containers;
  let servers: PrivateInfra;
  let forward: Server | undefined;

  beforeAll(async () => {
    containers = prepared();
    folder = path.join(containers.folder, 'chart');
    mkdirSync(folder);
    servers = serversIn(folder);
    await servers.start();
  });

  afterAll(async () => {
    forward?.close();
    await Promise.all([servers?.stop(), outside.stop()]);
  });

  it('the one image starts as the first installation says, takes a picture, sells its only unit once, and stops cleanly', async () => {
    const { pods, jwtSecret } = await install();
    const running = await Promise.all(services.map((name) => pods.start(`Deployment/${name}`, name, addressOf(name))));
    await Promise.all(running.map((pod) => pods.untilReady(pod)));
    const shop = new Api({ gatewayUrl: `http://${addressOf('gateway')}:8080`, jwtSecret });
    const staff = new Api({ gatewayUrl: await forwardPort(running[0]!), jwtSecret });

    await uploadPicture(staff, 'm-test');
    const sale = await staff.armedSale([{ quota: 1 }]);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const buyer = shop.buyer();
    const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items));
    await buyer.until(reservationId, ['ORDERED']);
    const { paymentId } = expectStatus(201, await buyer.startPayment(reservationId, randomUUID(), 'stripe'));
    expectStatus(200, await shop.call('POST', '/v1/payments/callbacks/stripe', outside.pay(paymentId)));
    await buyer.until(reservationId, ['PAID', 'FULFILLED']);
    expect((await shop.buyer().reserve(sale.id, items)).body.code).toBe('SOLD_OUT');
    await eventually(async () =>
      expect(await staff.audit(sale.id)).toMatchObject({ verdict: 'clean', items: [{ sold: 1 }] }),
    );
    await Promise.all(running.map((pod) => pods.end(pod)));
  }, 300_000);

  /** Renders the manual's first installation, with its generated keys. It only adds what the fake Stripe needs. */
  async function install(): Promise<{ pods: Pods; jwtSecret: string }> {
    const manifests = template([
      '--values',
      exampleFile('minimal'),
      '--set',
      'extraCa.name=stripe-ca,settings.TEST_PAYMENTS=true',
    ]);
    expect(ofKind(manifests, 'Deployment')).toHaveLength(services.length);
    const signer = new RenderedSecrets([], folder, {}, { rabbitmq: '', postgres: '' });
    const certificate = signer.sign('stripe', { subject: 'stripe', names: ['api.stripe.com'] });
    await outside.start(certificate, { identity: addressOf('identity'), stripe: addressOf('stripe') });
    const encoded: Secret = named(manifests, 'Secret/floodgate-keys').data;
    const keys = Object.fromEntries(Object.entries(encoded).map(([name, text]) => [name, atob(text)]));
    const secrets: Record<string, Secret> = {
      // Pods can look up only the names below, so no mail leaves.
      floodgate: { ...secretsOf(servers), ...outside.secrets, SMTP_URL: 'smtps://mail.example.com' },
      'floodgate-keys': keys,
      'stripe-ca': certificate,
    };
    const pods = new Pods(containers, manifests, {
      folder: path.join(folder, 'pods'),
      hostsOf: () => [...services.map((name) => `${addressOf(name)} ${name}`), `${addressOf('stripe')} api.stripe.com`],
      secretOf: (name) => secrets[name]!,
      imageOf: () => [oneImage],
    });
    return { pods, jwtSecret: keys['JWT_SECRET']! };
  }

  /** As `kubectl port-forward` does: the chart lets operators in only at `localhost`. @returns the address */
  async function forwardPort({ address }: Pod): Promise<string> {
    const server = createServer((client) => pipeline(client, connect(8080, address), client, () => undefined));
    forward = server;
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return `http://localhost:${(server.address() as AddressInfo).port}`;
  }
}
