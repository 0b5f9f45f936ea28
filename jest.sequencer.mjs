import path from 'node:path';

import Sequencer from '@jest/test-sequencer';

/** About how many seconds the slowest files take, by their names without `-spec.ts`. */
const secondsOf = {
  'scenes.int': 200,
  'payment-race.int': 160,
  'reacquire.int': 55,
  'data-folder.int': 55,
  'rush.int': 55,
  'deploy.int': 45,
  'play.int': 40,
  'orders.int': 40,
  'payment.poller.int': 40,
  'rules.int': 40,
  'opening.line.int': 25,
  'crowd.int': 25,
  'reconcile.int': 25,
  'beacon.draw.int': 25,
  'console.e2e': 180,
  'surroundings.e2e': 170,
  'line-pages.e2e': 135,
  'waves.e2e': 125,
  'wallets.e2e': 125,
  'released-data.e2e': 110,
  'archive.e2e': 100,
  'wishes.e2e': 100,
  'fuzz.e2e': 90,
  'sessions.e2e': 85,
  'moved-sale.e2e': 85,
  'storefront-pages.e2e': 75,
  'codes.e2e': 75,
  'line.e2e': 60,
  'cli.e2e': 60,
  'payment.e2e': 55,
  'storefront.e2e': 50,
  'rehearsal.e2e': 40,
  'operators.e2e': 30,
  'client.e2e': 30,
  // The first one builds images. The next five mostly wait, so they come early, as its neighbours.
  'containers.drill': 640,
  'outages.drill': 330,
  'without-broker.drill': 320,
  'observe.drill': 310,
  'broker-cluster.drill': 300,
  'alerts.drill': 290,
  'package.drill': 270,
  'rotation.drill': 240,
  'troubled-money.drill': 210,
  'partner.drill': 165,
  'launcher.drill': 160,
  'siege.drill': 105,
  'changed-sale.drill': 100,
  'kills.drill': 100,
  'chaos.drill': 80,
  'window-edges.drill': 80,
  'refunds.drill': 70,
  'shop.drill': 65,
  'faults.drill': 55,
  'rolling-restart.drill': 35,
  'cache.drill': 30,
  'dead-link.drill': 30,
  'postgres.drill': 30,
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
