import type { INestApplicationContext } from '@nestjs/common';
import { InternalRoutes } from '../shutdown/internal-routes.js';
import { InternalServer } from '../shutdown/internal-server.js';
import { Readiness } from '../shutdown/readiness.js';

/** The internal listeners of services that run in the test's process, so that they can reach each other by HTTP. */
export class FallbackListeners {
  readonly options: { urls: Record<string, string>; secrets: string[] } = {
    urls: {},
    secrets: ['a-secret-of-this-test'],
  };
  private readonly servers = new Map<string, InternalServer>();

  static async start(...services: string[]): Promise<FallbackListeners> {
    const listeners = new FallbackListeners();
    for (const service of services) {
      const server = new InternalServer();
      listeners.servers.set(service, server);
      listeners.options.urls[service] = `http://127.0.0.1:${await server.listen(0, '127.0.0.1')}`;
    }
    return listeners;
  }

  /** From now on, this application answers at the address of the service. */
  serve(service: string, app: INestApplicationContext): void {
    this.servers
      .get(service)!
      .started(app.get(Readiness, { strict: false }), app.get(InternalRoutes, { strict: false }));
  }

  async stop(): Promise<void> {
    await Promise.all([...this.servers.values()].map((server) => server.close()));
  }
}
