import { Module } from '@nestjs/common';
import { DevLoginController } from './dev-login.controller.js';
import { IdentityModule } from './identity.module.js';

/** Tokens for any account, for development. The gateway imports this module only if DEV_LOGIN is on. */
@Module({ imports: [IdentityModule], controllers: [DevLoginController] })
export class DevLoginModule {}
