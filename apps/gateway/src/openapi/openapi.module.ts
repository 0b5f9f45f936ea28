import { Module } from '@nestjs/common';
import { OpenApiController } from './openapi.controller.js';
import { ServedRoutes } from './served-routes.js';

/** Serves the OpenAPI document, and knows the registered routes. */
@Module({
  controllers: [OpenApiController],
  providers: [ServedRoutes],
  exports: [ServedRoutes],
})
export class OpenApiModule {}
