import { configOrExit, isMigration, migrateOnly, runService, serviceOptions } from '@floodgate/platform';
import { AppModule, postgres } from './app.module.js';
import { readConfig } from './config.js';

if (isMigration()) await migrateOnly(postgres);
const config = configOrExit(readConfig);
await runService(AppModule.with(config), serviceOptions('fulfilment', config));
