import { Global, Module, type INestApplicationContext, type Type } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import { QueueInspector, RequestClient, ServiceModule } from '@floodgate/platform';
import { gatewayModule } from '../app.module.js';
import type { GatewayConfig } from '../config.js';
import type { FakeClient } from './fake.client.js';

/** The gateway with a fake for the broker. */
export function fakeModule(client: FakeClient, config: GatewayConfig): Type {
  const inspector = { look: () => Promise.resolve({ ready: 0, consumers: 1 }) };

  @Global()
  @Module({
    providers: [
      { provide: RequestClient, useValue: client },
      { provide: QueueInspector, useValue: inspector },
    ],
    exports: [RequestClient, QueueInspector],
  })
  class FakeModule {}

  @Module({ imports: [ServiceModule, FakeModule, gatewayModule(config)] })
  class TestModule {}
  return TestModule;
}

/** Removes the controllers that only staff can call. Call it before `init`, which registers the routes. */
export function removeStaffControllers(app: INestApplicationContext): void {
  for (const { controllers } of app.get(ModulesContainer).values())
    for (const type of controllers.keys()) if (!servesBuyers(type as Type)) controllers.delete(type);
}

function servesBuyers({ prototype }: Type): boolean {
  const methods = Object.values(Object.getOwnPropertyDescriptors(prototype)).flatMap(({ value }) => value ?? []);
  const paths = methods.flatMap((method) => (Reflect.getMetadata('path', method) as string | undefined) ?? []);
  return paths.some((path) => path !== '/' && !/^\/v1\/admin\/(?!shop-orders\/:orderNumber$)/.test(path));
}
