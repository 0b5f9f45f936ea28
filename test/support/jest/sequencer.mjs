import path from 'node:path';

import Sequencer from '@jest/test-sequencer';

/** About how many seconds the slowest files take, by their names without `-spec.ts`. */
const secondsOf = {
  'scenes.int': 60,
  'choice.int': 60,
  'reacquire.int': 30,
  'play.int': 40,

  'rush.int': 35,
  'orders.int': 35,
  'payment-race.int': 30,
  'deploy.int': 30,
  'payment-poller.int': 30,
  'private-infra.int': 25,
  'reconcile.int': 25,
  'beacon-draw.int': 25,
  'raffle-proof.int': 20,
  'walk.e2e': 120,
  'counts.e2e': 60,
  'cli.e2e': 55,
  'operators.e2e': 45,
  'console.e2e': 40,
  'waiting-line-pages.e2e': 30,
  // The next eight mostly wait, so they are good neighbours for the first one, which builds images.
  'containers.drill': 500,
  'chart-containers.drill': 300,
  'one-server.drill': 450,
  'real-shop.drill': 400,
  'outages.drill': 240,
  'without-broker.drill': 240,
  'mail-quota.drill': 200,
  'alerts.drill': 190,
  'paging.drill': 180,
  'observe.drill': 170,
  'broker-cluster.drill': 160,
  'new-merchant.drill': 220,
  'rolling-update.drill': 240,
  'first-sale.drill': 150,
  'partner.drill': 155,
  'package.drill': 150,
  'troubled-money.drill': 105,
  'siege.drill': 100,
  'archive.drill': 100,
  'moved-sale.drill': 100,
  'sessions.drill': 100,
  'kills.drill': 90,
  'refunds.drill': 90,
  'changed-sale.drill': 75,
  'forgetful-redis.drill': 70,
  'shop.drill': 70,
  'chaos.drill': 70,
  'window-edges.drill': 65,
  'rotation.drill': 65,
  'console.drill': 60,
  'rehearsal.drill': 60,
  'launcher.drill': 50,
  'released-data.drill': 50,
  'cache.drill': 40,
  'cells.drill': 40,
  'dead-link.drill': 30,
  'data-folder.drill': 35,
  'faults.drill': 25,
};

/**
 * Starts the slowest files first, so that no worker is left with a long one at the end. Their times are in the table, so that they have
 * the same neighbours in every run. For other files, Jest knows the times of an earlier run. In a new clone their size is used: a byte
 * counts as a millisecond.
 */
export default class extends Sequencer {
  time(test) {
    const seconds = secondsOf[path.basename(test.path, '-spec.ts')];
    return seconds ? seconds * 1_000 : (super.time(test) ?? test.context.hasteFS.getSize(test.path));
  }
}
