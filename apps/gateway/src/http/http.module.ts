import { Module } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { BuyerRequests } from './buyer-requests.js';
import { BrowserHeaders } from './server-headers.js';

/** The headers that browsers get with every response, and the count of how buyers' requests end. */
@Module({
  providers: [
    BuyerRequests,
    {
      provide: BrowserHeaders,
      useFactory: (config: GatewayConfig) =>
        new BrowserHeaders({ production: config.NODE_ENV === 'production', origins: config.CORS_ORIGINS }),
      inject: [gatewayConfigToken],
    },
  ],
  exports: [BrowserHeaders, BuyerRequests],
})
export class HttpModule {}
