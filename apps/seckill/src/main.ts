import { configOrExit, runService, serviceOptions, warmUpMaxMs } from '@floodgate/platform';
import { AppModule } from './app.module.js';
import { readConfig } from './config.js';
import { warmUpSeckill } from './warm-up/warm-up-seckill.js';
import { warmUpSync } from './warm-up/warm-up-sync.js';

const config = configOrExit(readConfig);
await runService(AppModule.with(config), {
  ...serviceOptions('seckill', config),
  warmUpWith: (app) => warmUpSync(app, warmUpMaxMs(config.NODE_ENV)),
  warmUp: () => warmUpSeckill(warmUpMaxMs(config.NODE_ENV)),
});
