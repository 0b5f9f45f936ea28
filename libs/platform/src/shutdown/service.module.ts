import { Global, Module } from '@nestjs/common';
import { InternalRoutes } from './internal-routes.js';
import { Readiness } from './readiness.js';
import { Shutdown } from './shutdown.js';

/** Global. The parts of every service: Readiness, Shutdown, and the routes of its internal listener. */
@Global()
@Module({ providers: [Readiness, Shutdown, InternalRoutes], exports: [Readiness, Shutdown, InternalRoutes] })
export class ServiceModule {}
