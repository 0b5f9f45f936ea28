import {
  configOrExit,
  exchangeMessages,
  isMigration,
  migrateOnly,
  runService,
  serviceOptions,
  warmUpMaxMs,
} from '@floodgate/platform';
import { AppModule, postgres } from './app.module.js';
import { readConfig } from './config.js';
import { placeOrderSample, warmUpOrder } from './purchase/warm-up/warm-up-order.js';

if (isMigration()) await migrateOnly(postgres);
const config = configOrExit(readConfig);
await runService(AppModule.with(config), {
  ...serviceOptions('order', config),
  warmUpWith: async (app) => {
    const maxMs = warmUpMaxMs(config.NODE_ENV);
    await warmUpOrder(app, maxMs);
    await exchangeMessages(app, { name: 'place-order', body: placeOrderSample, maxMs });
  },
});
