import type { IncomingMessage, ServerResponse } from 'node:http';
import { Inject, Injectable } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { ResponseWriter } from '../direct/response-writer.js';
import { requestId, unreadableStatus } from '../http/readable-request.js';
import { PageFiles } from '../pages/page-files.js';
import { pictureInMemory } from '../pictures/picture-route.js';
import { Pictures } from '../pictures/pictures.js';
import { SaleReads } from './sale-reads.js';

/** Sends the response to a request. */
export type Read = (response: ServerResponse) => void;

/**
 * Finds the responses that are the same for everybody: the storefront's pages and files, pictures, and the parts of a
 * sale. They are most of the requests of an opening, so they are sent as finished bytes, without Fastify.
 */
@Injectable()
export class PublicReads {
  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly responses: ResponseWriter,
    private readonly files: PageFiles,
    private readonly pictures: Pictures,
    readonly sales: SaleReads,
  ) {}

  /** Whether the request may be served without Fastify, which refuses or redirects the others. */
  accepts(raw: IncomingMessage): boolean {
    if (raw.method !== 'GET' || unreadableStatus(raw) !== null) return false;
    return !this.config.REDIRECT_HTTP || raw.headers['x-forwarded-proto'] !== 'http';
  }

  /** Null if Fastify must serve the request. */
  find(raw: IncomingMessage): Read | null {
    const { url = '' } = raw;
    if (url.startsWith('/v1/')) return this.sales.find(raw);
    // Links from newsletters and advertisements have a query, which changes nothing.
    const [path = ''] = url.split('?', 1);
    const file = this.files.ofStorefront(path) ?? pictureInMemory(this.pictures, path);
    return file ? (response) => this.responses.sendPrepared(raw, response, file, requestId(raw)) : null;
  }
}
