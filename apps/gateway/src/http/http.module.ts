import { Module } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { BrowserHeaders } from './server-headers.js';

/** The headers that browsers get with every response. */
@Module({
  providers: [
    {
      provide: BrowserHeaders,
      useFactory: (config: GatewayConfig) =>
        new BrowserHeaders({ production: config.NODE_ENV === 'production', origins: config.CORS_ORIGINS }),
      inject: [gatewayConfigToken],
    },
  ],
  exports: [BrowserHeaders],
})
export class HttpModule {}
