import { describe, expect, it } from '@jest/globals';
import { buyerSteps, type BuyerHealth, type Health } from '@floodgate/contracts';
import {
  allDown,
  allWritesFail,
  bothReply,
  brokerFails,
  consumer,
  email,
  incidents,
  locked,
  notArmed,
  oneOfTwoFrozen,
  order,
  outOfConnections,
  payments,
  postgresStops,
  providerDown,
  readOnly,
  redis,
  saleId,
  silent,
  tally,
  winnersWait,
  type Damage,
} from '../testing/sample-incidents.js';
import { healthyReadings } from '../testing/sample-readings.js';
import { Judge } from './judge.js';
import { services } from './readings.js';
import type { Verdict } from './verdict.js';

const fine: BuyerHealth = { join: 'ok', order: 'ok', pay: 'ok', email: 'ok' };

/** A judge that gets new readings every two seconds. */
function aWatch() {
  const judge = new Judge((id) => `Title of ${id}`);
  let atMs = 1_800_000_000_000;
  const during = (seconds: number, ...damages: Damage[]): Verdict[] =>
    Array.from({ length: seconds / 2 }, () => {
      const readings = healthyReadings((atMs += 2_000));
      for (const damage of damages) damage(readings);
      return judge.judge(readings);
    });
  return {
    during,
    after: (seconds: number, ...damages: Damage[]) =>
      during(seconds, ...damages)
        .at(-1)!
        .forOperators(),
  };
}

const named = ({ causes = [] }: Health): string[] =>
  causes.map(({ code, subject }) => `${code} ${subject ?? ''}`.trim());
const badSteps = (buyers: Partial<BuyerHealth>): string[] =>
  buyerSteps.filter((step) => buyers[step] === 'degraded' || buyers[step] === 'down');

describe.each(Object.entries(incidents))(
  'in an incident of %s',
  (code, { subject = '', stage, buyers, signs, harm }) => {
    it('the verdict names the cause, blames nothing else, and recovers', () => {
      const watch = aWatch();
      const all = watch.during(8, ...harm, ...signs);
      const health = all.at(-1)!.forOperators();
      expect([...new Set(all.flatMap((one) => named(one.forOperators())))]).toEqual([`${code} ${subject}`.trim()]);
      expect(health.buyers).toEqual({ ...fine, ...buyers });
      expect([...new Set(all.at(-1)!.failures.map(({ cause }) => cause))]).toEqual([code]);
      const broken = health.stages!.filter(({ state }) => state === 'down' || state === 'degraded');
      expect(broken.map(({ name }) => name)).toEqual(stage ? [stage] : []);
      expect(watch.after(6, bothReply)).toMatchObject({ state: 'recovering', causes: [] });
      expect(watch.after(6, bothReply)).toMatchObject({ state: 'ok', buyers: fine });
    });

    it('the same answers are bad without any sign of the cause', () => {
      expect(badSteps(aWatch().after(8, ...harm).buyers)).toEqual(badSteps(buyers));
    });
  },
);

describe('the health verdict', () => {
  it('says that it knows no cause, and shows the commonest error', () => {
    const health = aWatch().after(2, ({ gateway }) => (gateway.requests.join = tally(9, 9, 'a trigger said no')));
    expect(health).toMatchObject({
      buyers: { ...fine, join: 'degraded' },
      causes: [{ text: 'Buyers are failing to join, and the cause is unknown.', error: 'a trigger said no' }],
    });
  });

  it('finds a read-only Postgres by its probes while nobody is buying', () => {
    const health = aWatch().after(8, allWritesFail(readOnly));
    expect(health).toMatchObject({ buyers: allDown, causes: [{ code: 'postgres-rejects-writes', error: readOnly }] });
  });

  it.each<[string, Damage]>([
    ['service-down fulfilment', silent('fulfilment')],
    ['table-locked orders.partner', locked('orders.partner')],
    ['postgres-out-of-connections', outOfConnections],
    ['webhooks-missing stripe', payments('returns', tally(20, 0))],
  ])('only names %s if no buyer is harmed', (cause, damage) => {
    const health = aWatch().after(8, damage);
    expect([named(health), health.buyers, health.state === 'ok']).toEqual([[cause], fine, false]);
  });

  it.each<[string, Damage]>([
    ['a few accounts that keep failing', payments('checkouts', tally(5, 0))],
    ['a small share of many buyers', payments('checkouts', tally(20, 500))],
    ['buyers who return before their webhook', payments('returns', tally(20, 20))],
    ['a moment of failures', payments('checkouts', { served: 0, failures: { ...tally(20, 0).failures!, seconds: 9 } })],
  ])('raises no alarm for %s', (_what, damage) => {
    expect(aWatch().after(20, damage)).toMatchObject({ state: 'ok', causes: [] });
  });

  it('counts an account once, however many instances it reaches', () => {
    const twice: Damage = (readings) => readings.order.responses.push(order(readings));
    expect(aWatch().after(20, payments('checkouts', tally(5, 0)), twice).state).toBe('ok');
  });

  it('names a frozen service without a gap, although it wakes up without its connection to RabbitMQ', () => {
    const watch = aWatch();
    const reconnecting: Damage = ({ fulfilment }) => (fulfilment.responses[0]!.brokerFault = 'broker-down');
    watch.during(8, silent('fulfilment'));
    const verdicts = [...watch.during(2, reconnecting), ...watch.during(4)];
    const cause = ['service-down fulfilment'];
    expect(verdicts.map((one) => named(one.forOperators()))).toEqual([cause, cause, []]);
  });

  it('does not blame a new fault for failures that ended long before it', () => {
    const earlier = consumer('order.place-order', { failedSecondsAgo: 70 });
    const { failures } = aWatch().during(8, earlier, brokerFails('broker-down')).at(-1)!;
    expect(failures.filter(({ step }) => step === 'order').map(({ cause }) => cause)).toEqual(['messages-failing']);
  });

  it('does not flap while failures hover around the bar, or a probe fails on and off', () => {
    const watch = aWatch();
    const verdicts = [1, 2, 3].flatMap(() => [
      ...watch.during(10, payments('checkouts', tally(6, 6)), providerDown),
      ...watch.during(10, payments('checkouts', tally(4, 8))),
      ...watch.during(2),
    ]);
    const shown = verdicts.map((one) => one.forOperators()).map((one) => `${one.buyers.pay} ${named(one).join()}`);
    expect([...new Set(shown)]).toEqual(['degraded provider-failing stripe']);
  });

  it('holds on to a fault that has come back', () => {
    const watch = aWatch();
    watch.after(2, providerDown);
    watch.after(20);
    watch.after(2, providerDown);
    expect([watch.after(20).buyers.pay, watch.after(20).buyers.pay]).toEqual(['down', 'ok']);
  });

  it('says that only some buyers are affected while other sales are selling', () => {
    const another: Damage = ({ gateway }) => gateway.openSales.push({ ...gateway.openSales[0]!, saleId: 'Sale000002' });
    const verdict = aWatch().during(8, another, notArmed).at(-1)!;
    const views = [verdict.forOperators(), verdict.forSale(saleId), verdict.forSale('Sale000002')];
    expect(views.map(({ buyers }) => buyers.order)).toEqual(['degraded', 'down', 'ok']);
  });

  it('raises no alarm for large backlogs that are moving', () => {
    const rush: Damage = (readings) => {
      order(readings).winners = [{ saleId, count: 5_000, ageSeconds: 45 }];
      email(readings).backlog = { count: 5_000, ageSeconds: 300 };
    };
    const health = aWatch().after(
      60,
      rush,
      consumer('notification.tell-buyer', { unsettled: 50, ageSeconds: 90, stuckSeconds: 1 }),
    );
    expect(health).toMatchObject({ state: 'ok', causes: [] });
    expect(health.stages![3]).toMatchObject({
      backlog: 5_000,
      ageSeconds: 45,
      parts: [{ name: `Title of ${saleId}` }],
    });
  });

  it('says unknown, and names no cause, while a service misses only a reading or two', () => {
    const watch = aWatch();
    const verdict = watch.during(4, silent('order')).at(-1)!;
    expect([verdict.isSettled, verdict.forOperators()]).toMatchObject([false, { state: 'unknown', causes: [] }]);
    expect(watch.after(2).state).toBe('ok');
  });

  it('says unknown about services that reply with an error, and counts their instances as alive', () => {
    const failing: Damage = (readings) => {
      for (const service of services) Object.assign(readings[service], { responses: [], errors: 1 });
    };
    const health = aWatch().after(20, failing);
    expect(health).toMatchObject({
      causes: [],
      buyers: { join: 'unknown', order: 'unknown', pay: 'unknown', email: 'unknown' },
    });
    expect(health.stages![3]).toMatchObject({ state: 'unknown', perSecond: null, backlog: null, ageSeconds: null });
    expect(aWatch().after(20, oneOfTwoFrozen, (readings) => (readings.notification.errors = 1)).state).toBe('ok');
  });

  it('says unknown about a provider that has not responded during a sale', () => {
    const unheard: Damage = (readings) => (order(readings).providers[0]!.isResponding = false);
    expect(aWatch().after(20, unheard)).toMatchObject({ buyers: { ...fine, pay: 'unknown' }, causes: [] });
  });

  it('blames a silent broker, and no service, if there is no fallback', () => {
    const health = aWatch().after(8, (readings) => {
      readings.gateway.hasFallback = false;
      for (const service of services) Object.assign(readings[service], { responses: [], queue: null });
    });
    expect([named(health), Object.values(health.buyers)]).toEqual([['broker-down'], ['down', 'down', 'down', 'down']]);
  });

  it('names the services that alone have lost a server', () => {
    const lostPostgres: Damage = (readings) => (readings.fulfilment.responses[0]!.postgres = null);
    const health = aWatch().after(8, lostPostgres, (readings) => (readings.gateway.brokerFault = 'broker-down'));
    expect([named(health), health.buyers]).toEqual([['broker-down gateway', 'postgres-down fulfilment'], fine]);
  });

  it('names two unrelated causes, the worse one first', () => {
    expect(named(aWatch().after(8, oneOfTwoFrozen, providerDown))).toEqual([
      'provider-down stripe',
      'consumer-frozen notification',
    ]);
  });

  it('treats one of several providers or Redis masters as a partial outage', () => {
    const health = aWatch().after(8, providerDown, redis('redis-full'), (readings) => {
      order(readings).providers.push({ ...order(readings).providers[0]!, name: 'alipay', downSeconds: null });
      readings.seckill.responses[0]!.redis.isPartial = true;
    });
    expect(health.buyers).toMatchObject({ order: 'degraded', pay: 'degraded' });
  });

  it('names the sale that a locked table holds up, and links the runbook', () => {
    const link: Damage = (readings) => (readings.notification.responses[0]!.runbookLink = 'https://git.example/{page}');
    expect(aWatch().after(8, locked('orders.orders'), winnersWait, link).causes).toMatchObject([
      {
        sales: [{ id: saleId, title: `Title of ${saleId}` }],
        runbookUrl: 'https://git.example/docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old',
      },
    ]);
  });

  it('names the session that has locked a table', () => {
    const byPid: Damage = (readings) => readings.order.responses[0]!.postgres!.lockingPids.push(4711);
    expect(aWatch().after(8, locked('orders.orders'), byPid).causes).toMatchObject([{ error: 'locked by pid 4711' }]);
  });

  it('keeps naming a frozen instance after RabbitMQ has dropped it, until it is back or ten minutes have passed', () => {
    const [thawed, removed] = [aWatch(), aWatch()];
    for (const watch of [thawed, removed]) {
      watch.after(8, oneOfTwoFrozen);
      expect(watch.after(60)).toMatchObject({
        state: 'degraded',
        buyers: fine,
        causes: [{ code: 'consumer-frozen', count: 1 }],
      });
    }
    expect(thawed.after(12, oneOfTwoFrozen, bothReply).state).toBe('ok');
    expect(removed.after(570).state).toBe('ok');
  });

  it('says recovering until the backlog has drained', () => {
    const watch = aWatch();
    watch.after(8, postgresStops);
    const draining: Damage = (readings) => (email(readings).backlog = { count: 400, ageSeconds: 120 });
    expect(watch.after(300, draining)).toMatchObject({ state: 'recovering', buyers: { ...fine, email: 'recovering' } });
    expect(watch.after(2).state).toBe('ok');
    expect(watch.after(2, draining).state).toBe('ok');
  });

  it('gives stalled work time to resume after a repair, and blames it if it does not', () => {
    const watch = aWatch();
    watch.after(8, redis('redis-full'), winnersWait);
    expect(watch.after(20, winnersWait)).toMatchObject({ state: 'recovering', causes: [] });
    expect(named(watch.after(20, winnersWait))).toEqual(['orders-stalled']);
  });

  it('does not blame the failures that an incident has left behind', () => {
    const watch = aWatch();
    watch.after(8, locked('orders.orders'));
    watch.after(100);
    expect(watch.after(2, consumer('order.place-order', { failedSecondsAgo: 104 })).state).toBe('ok');
  });

  it("shows a sale only its own trouble, and the platform's", () => {
    const verdict = aWatch().during(8, winnersWait, providerDown).at(-1)!;
    expect(verdict.forSale(saleId)).toEqual({
      state: 'down',
      buyers: { ...fine, order: 'down', pay: 'down' },
      awaitingOrder: 32,
    });
    expect(verdict.forSale('Sale000002')).toEqual({
      state: 'down',
      buyers: { ...fine, pay: 'down' },
      awaitingOrder: 0,
    });
  });

  it.each<[string, string, Damage]>([
    ['down', 'Postgres', postgresStops],
    ['down', 'notification', silent('notification')],
    ['down', 'promotion', silent('promotion')],
    ['ok', 'the broker', brokerFails('broker-down')],
    ['ok', 'Redis', redis('redis-down')],
  ])('says that logins are %s without %s', (state, _what, damage) => {
    expect(aWatch().during(8, damage).at(-1)!.staffLogin).toBe(state);
  });
});
