import { EventEmitter, once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

import { sandboxName, serviceNames } from '../../../tools/local-platform/src/supervisor/services.js';
import type { AppEnv } from '../../../tools/local-platform/src/supervisor/test-platform.js';
import { nextPoll } from '../../support/api.js';
import type { Kind, Order, Report } from './protocol.js';

export interface Call {
  readonly service: string;
  readonly kind: Kind;
  readonly name: string;
}

interface Service {
  readonly socket: Socket;
  held: number;
  nextMs: number | null;
  onDone?: (ran: number) => void;
}

/** Runs the services of a platform step by step, through the probe in each, and collects their calls. */
export class Stepper {
  /** The calls since the start of the last {@link record}. */
  calls: Call[] = [];
  private readonly server = createServer({ noDelay: true }, (socket) => this.serve(socket));
  private readonly services = new Map<string, Service>();
  private readonly bindings: Extract<Report, { is: 'bound' }>[] = [];
  private readonly consumed = new Set<string>();
  private readonly reports = new EventEmitter();
  /** Messages that the broker has yet to bring, one for each queue. Negative if the receiver's report is faster than the sender's. */
  private inBroker = 0;
  private nowMs = 0;

  /** @returns the settings that load the probe into each app */
  async listen(): Promise<AppEnv> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    const env = {
      NODE_OPTIONS: `--import=${pathToFileURL(path.join(import.meta.dirname, 'probe.ts')).href}`,
      PROBE_PORT: String((this.server.address() as AddressInfo).port),
    };
    return Object.fromEntries([...serviceNames, sandboxName].map((app) => [app, env]));
  }

  close(): void {
    this.server.close();
  }

  async stopClock(): Promise<void> {
    await this.notify(() => ({ do: 'stop-clock' }));
    await this.deliver();
  }

  /** Lets time pass for the services: it runs each timer that gets due, and all that follows from it. */
  async pass(ms: number): Promise<void> {
    const untilMs = this.nowMs + ms;
    do {
      const next = [...this.services.values()].map(({ nextMs }) => nextMs ?? untilMs);
      const toMs = Math.max(this.nowMs, Math.min(untilMs, ...next));
      this.nowMs = toMs;
      await this.notify(() => ({ do: 'advance', toMs }));
      await this.deliver();
    } while (this.nowMs < untilMs);
  }

  /** Runs the services until the request has its response, and until all that follows from it is done. No time passes for them. */
  async respond<T>(request: Promise<T>): Promise<T> {
    let hasResponse = false;
    const responded = request.finally(() => (hasResponse = true));
    responded.catch(() => undefined); // Returned below.
    await this.until(() => hasResponse);
    return responded;
  }

  /** Like {@link respond}, for work that starts outside of the test. */
  async until(hasHappened: () => boolean): Promise<void> {
    while (!hasHappened()) {
      await this.settle();
      await nextPoll();
    }
    await this.settle();
  }

  /** @returns the calls of all services during `scene` */
  async record(scene: () => Promise<unknown>): Promise<Call[]> {
    this.calls = [];
    await scene();
    return [...this.calls];
  }

  private async settle(): Promise<void> {
    for (let ran = 1; ran > 0;) ran = (await this.notify(() => ({ do: 'flush' }))) + (await this.deliver());
  }

  /** Delivers messages in rounds. A round begins when the broker has brought them all, so that their order is always the same. */
  private async deliver(): Promise<number> {
    for (let total = 0; ;) {
      while (this.inBroker !== 0) await once(this.reports, 'line');
      const ran = await this.notify(({ held }) => (held > 0 ? { do: 'deliver', count: held } : null));
      if (ran === 0) return total;
      total += ran;
    }
  }

  /** @returns the number of timers and messages that the services ran */
  private async notify(orderFor: (service: Service) => Order | null): Promise<number> {
    const runs = [...this.services.values()].map((service) => {
      const order = orderFor(service);
      if (order === null) return Promise.resolve(0);
      if (order.do === 'deliver') service.held -= order.count;
      service.socket.write(`${JSON.stringify(order)}\n`);
      return new Promise<number>((resolve) => {
        service.onDone = resolve;
      });
    });
    return (await Promise.all(runs)).reduce((sum, ran) => sum + ran, 0);
  }

  private serve(socket: Socket): void {
    const service: Service = { socket, held: 0, nextMs: null };
    let name = '';
    const lines = createInterface(socket).on('error', () => undefined); // The service has ended.
    lines.on('line', (line) => {
      const report = JSON.parse(line) as Report;
      if (report.is === 'hello') this.services.set((name = report.service), service);
      else if (report.is === 'call') this.calls.push({ service: name, kind: report.kind, name: report.name });
      else if (report.is === 'bound') this.bindings.push(report);
      else if (report.is === 'consuming') this.consumed.add(report.queue);
      else if (report.is === 'not-consuming') this.consumed.delete(report.queue);
      else if (report.is === 'sent') this.inBroker += this.receiversOf(report);
      else if (report.is === 'held') {
        this.inBroker--;
        service.held++;
      } else {
        service.nextMs = report.nextMs;
        service.onDone?.(report.ran);
      }
      this.reports.emit('line');
    });
  }

  /** Without an exchange, a message goes to one queue. A binding without a key belongs to an exchange that ignores keys. */
  private receiversOf({ exchange, key }: { exchange: string; key: string }): number {
    if (exchange === '') return 1;
    const bound = this.bindings.filter((one) => one.exchange === exchange && [key, ''].includes(one.key));
    return new Set(bound.map(({ queue }) => queue).filter((queue) => this.consumed.has(queue))).size;
  }
}
