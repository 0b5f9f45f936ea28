import { Controller, Get, Res } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyReply } from 'fastify';
import { cachedFor } from '../http/caching.js';
import { renderApiPage, type ApiPage } from './api-page.js';
import { referenceDocument } from './reference/reference-document.js';
import { servedDocument } from './served-document.js';
import { ServedRoutes } from './served-routes.js';

/**
 * Serves the OpenAPI document, and a page that shows it. Both are made on the first request, when all routes are known.
 */
@Controller()
export class OpenApiController {
  private json: string | undefined;
  private referenceJson: string | undefined;
  private page: Promise<ApiPage> | undefined;

  constructor(private readonly routes: ServedRoutes) {}

  @Get('openapi.json')
  @RouteConfig({ outside: '/openapi.json' })
  document(@Res() reply: FastifyReply): void {
    this.json ??= JSON.stringify(servedDocument(this.routes.operationIds));
    reply.header('content-type', 'application/json; charset=utf-8').send(this.json);
  }

  @Get('docs')
  @RouteConfig({ outside: '/docs' })
  async docs(@Res() reply: FastifyReply): Promise<void> {
    const { html, policy } = await this.rendered();
    reply.header('content-type', 'text/html; charset=utf-8').header('content-security-policy', policy).send(html);
  }

  @Get('docs/openapi.json')
  @RouteConfig({ outside: '/docs/openapi.json' })
  reference(@Res() reply: FastifyReply): void {
    this.referenceJson ??= JSON.stringify(referenceDocument(servedDocument(this.routes.operationIds)));
    reply.header('content-type', 'application/json; charset=utf-8').send(this.referenceJson);
  }

  @Get('docs/scalar.js')
  @RouteConfig({ outside: '/docs/scalar.js' })
  async script(@Res() reply: FastifyReply): Promise<void> {
    const { script } = await this.rendered();
    reply
      .headers({
        'content-type': 'text/javascript; charset=utf-8',
        'content-encoding': 'gzip',
        ...cachedFor(3_600),
      })
      .send(script);
  }

  private rendered(): Promise<ApiPage> {
    this.page ??= renderApiPage().catch((error: unknown) => {
      this.page = undefined; // The next request tries again.
      throw error;
    });
    return this.page;
  }
}
