import { afterEach, expect, it, jest } from '@jest/globals';
import { metrics, Shutdown, withoutMetrics } from '@floodgate/platform';
import { HealthMonitor } from '../health/health-monitor.js';
import { Services } from '../services.js';
import { startGateway, testConfig } from '../testing/gateway-fixture.js';
import { warmUpGateway } from './warm-up-gateway.js';

afterEach(() => void jest.restoreAllMocks());

it('the warm-up makes reservations without the other services, and leaves no trace', async () => {
  const gateway = await startGateway();
  const http = gateway.app.getHttpServer();
  const listeners = () => ['request', 'connection'].map((event) => http.listeners(event));
  const drains = jest.spyOn(Shutdown.prototype, 'onDrain');
  const requests = jest.spyOn(Services.prototype, 'request');
  try {
    // Reading the metrics starts the health monitor, whose first verdict would change them.
    await gateway.app.get(HealthMonitor).current();
    const before = { metrics: await metrics.metrics(), listeners: listeners() };
    let admitted = '';
    await withoutMetrics(async () => {
      await warmUpGateway(gateway.app, testConfig());
      admitted = await metrics.metrics();
    });
    expect(admitted).toMatch(/floodgate_reserve_seconds_count [1-9]/);
    expect(await metrics.metrics()).toBe(before.metrics);
    expect(listeners()).toEqual(before.listeners);
    expect(gateway.client.count('reserve')).toBe(0);

    // A timer stores the tally of the attempts some seconds later, and a failure there would end the process. A drain
    // does the same at once.
    const [, storeTally] = drains.mock.calls.find(([name]) => name === 'attempt tallies')!;
    await expect(storeTally()).resolves.toBeUndefined();
    expect(requests).toHaveBeenCalledWith('record-attempts', expect.objectContaining({ saleId: 'WarmUp' }));
    expect(gateway.client.count('record-attempts')).toBe(0);
  } finally {
    await gateway.close();
  }
});
