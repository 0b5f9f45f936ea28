import 'reflect-metadata';
import { configOrExit, exchangeMessages, runService, serviceOptions, warmUpMaxMs } from '@floodgate/platform';
import { orderCreatedSample } from '@floodgate/contracts';
import { gatewayModule } from './app.module.js';
import { readConfig } from './config.js';
import { configureServer, serverOptions } from './server/server.js';
import { warmUpGateway } from './warm-up/warm-up-gateway.js';

const config = configOrExit(readConfig);

await runService(gatewayModule(config), {
  ...serviceOptions('gateway', config),
  warmUpWith: async (app) => {
    const maxMs = warmUpMaxMs(config.NODE_ENV);
    await warmUpGateway(app, config, maxMs);
    await exchangeMessages(app, { name: 'order.created', body: orderCreatedSample, maxMs });
  },
  http: { port: config.PORT, adapter: serverOptions as object, configure: configureServer },
});
