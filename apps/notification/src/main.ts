import {
  configOrExit,
  exchangeMessages,
  isMigration,
  migrateOnly,
  runService,
  serviceOptions,
  warmUpMaxMs,
} from '@floodgate/platform';
import { orderCreatedSample } from '@floodgate/contracts';
import { AppModule, postgres } from './app.module.js';
import { readConfig } from './config.js';

if (isMigration()) await migrateOnly(postgres);
const config = configOrExit(readConfig);
await runService(AppModule.with(config), {
  ...serviceOptions('notification', config),
  warmUpWith: (app) =>
    exchangeMessages(app, {
      name: 'order.created',
      body: orderCreatedSample,
      maxMs: warmUpMaxMs(config.NODE_ENV),
    }),
});
