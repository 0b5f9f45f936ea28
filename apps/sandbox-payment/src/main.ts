import 'reflect-metadata';
import { configOrExit, runService, serviceOptions } from '@floodgate/platform';
import { AppModule } from './app.module.js';
import { readConfig } from './config.js';

const config = configOrExit(readConfig);
await runService(AppModule.forRoot(config), {
  ...serviceOptions('sandbox-payment', config),
  http: { port: config.PORT },
});
