import { Module, StandardSchemaValidationPipe } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { ChannelController } from './channel.controller.js';
import { CheckoutController } from './checkout.controller.js';
import { config } from './config.js';
import { FloodgateSync } from './floodgate-sync.js';
import { LoginController } from './login.controller.js';
import { OrderStore } from './order.store.js';
import { WebhookController } from './webhook.controller.js';

@Module({
  controllers: [LoginController, CheckoutController, ChannelController, WebhookController],
  providers: [OrderStore, FloodgateSync],
})
class ShopModule {}

// A webhook's signature covers its raw body.
const app = await NestFactory.create<NestExpressApplication>(ShopModule, { rawBody: true, logger: ['warn', 'error'] });
// Floodgate's limits per address need the customer's IP address, not that of your proxy.
app.set('trust proxy', 'loopback');
app.useGlobalPipes(new StandardSchemaValidationPipe());
app.useStaticAssets('public');
await app.listen(config.PORT, '127.0.0.1');
console.log(`The shop is open at http://127.0.0.1:${config.PORT}`);
await app.get(FloodgateSync).retryForever();
