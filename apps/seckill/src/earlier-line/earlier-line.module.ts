import { Module } from '@nestjs/common';
import { EarlierGatewayController } from './earlier-gateway.controller.js';

/** Only for upgrades from 1.1 or earlier, which kept their waiting lines in Redis. */
@Module({ controllers: [EarlierGatewayController] })
export class EarlierLineModule {}
