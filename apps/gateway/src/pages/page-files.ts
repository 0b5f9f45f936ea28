import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import type { SaleDocument } from '@floodgate/contracts';
import { Inject, Injectable } from '@nestjs/common';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import escapeHtml from 'escape-html';
import { cachedFor, cachedForever, neverCached } from '../http/caching.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { PreparedResponse } from '../http/prepared-response.js';
import { SaleParts } from '../sale/sale-parts.js';
import { withDescription, withStock } from './embedded-description.js';
import { hasPreview, withPreview } from './link-preview.js';

const htmlType = 'text/html; charset=utf-8';
const previewFile = 'preview.html';
const types: Record<string, string> = {
  '.html': htmlType,
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
};

/** For files without a hash in their names, so that a new version is visible soon. */
const cachedShortly = cachedFor(30, 'stale-while-revalidate=3600', 'stale-if-error=86400');

/** A page that contains the stock is rebuilt this often, so it gets a faster level of Brotli. */
const stockReusedMs = 4_000;
const quickQuality = 10;

const inOwnFrames = { 'x-frame-options': 'SAMEORIGIN' };

/** The API, files and the console never answer with the storefront. */
const notPages = /^\/(?:v1|assets|pictures|console)(?:[/?]|$)/;

/**
 * Serves the files of storefront and console from memory, compressed only once. So even without a CDN, many
 * visitors cost no disk access and no compression.
 */
@Injectable()
export class PageFiles {
  /** The storefront, which then says that it has no such page. Undefined: it is not built. */
  private missingPage: PreparedResponse | undefined;
  /** The storefront's files and its first page, by path. */
  private storefront = new Map<string, PreparedResponse>();
  private pageOfSale: (saleId: string) => PreparedResponse | undefined = () => undefined;

  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly catalogue: SaleCatalogue,
    private readonly parts: SaleParts,
  ) {}

  /** Registers a route for each file; none of pages that are not built. */
  serve(server: FastifyInstance): void {
    const { STOREFRONT_DIR, CONSOLE_DIR, PUBLIC_URL } = this.config;
    if (isBuilt(STOREFRONT_DIR)) {
      this.storefront = serveFolder(server, STOREFRONT_DIR, '/');
      this.serveStorefront(server);
    }
    if (!isBuilt(CONSOLE_DIR)) return;
    serveFolder(server, CONSOLE_DIR, '/console/');
    // The links that merchants share lead to the buyers' host, which may not be the console's.
    const shop = PUBLIC_URL ? `<meta name="floodgate-shop" content="${escapeHtml(new URL(PUBLIC_URL).origin)}">` : '';
    const html = htmlIn(CONSOLE_DIR).replace('<title>', () => `${shop}<title>`);
    const page = pageOf(html, consolePolicy(html, this.config.LOGIN_ISSUER));
    const options = { config: { outside: '/console/*' } };
    server.get('/console/', options, (_request, reply) => page.send(reply));
    server.get('/console', options, (_request, reply) => reply.redirect('/console/', 308));
    serveMailFrame(server, PUBLIC_URL);
    if (isBuilt(STOREFRONT_DIR, previewFile)) servePreview(server, STOREFRONT_DIR);
  }

  /** A page or a file of the storefront, if the URL has its usual form. */
  ofStorefront(url: string): PreparedResponse | undefined {
    const saleId = /^\/sale\/([A-Za-z0-9]{1,64})$/.exec(url)?.[1];
    return saleId === undefined ? this.storefront.get(url) : this.pageOfSale(saleId);
  }

  /** Shows a page to a browser that opens an unknown address. False: the request needs a problem document instead. */
  sendMissing(request: FastifyRequest, reply: FastifyReply): boolean {
    const isPage = ['GET', 'HEAD'].includes(request.method) && !notPages.test(request.url);
    if (!this.missingPage || !isPage || !request.headers.accept?.includes('text/html')) return false;
    reply.code(404);
    this.missingPage.send(reply);
    return true;
  }

  private serveStorefront(server: FastifyInstance): void {
    // The page has several paths here, so its files need absolute ones. The meta element tells its scripts of this.
    const html = htmlIn(this.config.STOREFRONT_DIR)
      .replaceAll('="./', '="/')
      .replace('<title>', '<meta name="floodgate-home" content="/">\n<title>');
    const policy = pagePolicy(html, this.config.LOGIN_ISSUER);
    const plain = pageOf(html, policy);
    const pages = new WeakMap<SaleDocument, { page: PreparedResponse; hasStock: boolean; madeAtMs: number }>();
    const htmlOf = (sale: SaleDocument): string =>
      withDescription(
        withPreview(html, sale, this.config.PUBLIC_URL),
        sale.saleId,
        this.parts.descriptionContent(sale),
      );
    /** Drafts are not in the catalogue, so they get the plain page, like unknown ids. */
    const pageFor = (sale: SaleDocument | undefined): PreparedResponse => {
      if (!sale || !hasPreview(sale)) return plain;
      const kept = pages.get(sale);
      if (kept && performance.now() - kept.madeAtMs < stockReusedMs) return kept.page;
      const stock = this.parts.stockBeforeOpening(sale);
      if (kept && !kept.hasStock && !stock) return kept.page;
      const page = stock
        ? pageOf(withStock(htmlOf(sale), sale.saleId, stock), policy, quickQuality)
        : pageOf(htmlOf(sale), policy);
      pages.set(sale, { page, hasStock: stock !== null, madeAtMs: performance.now() });
      return page;
    };
    this.storefront.set('/', plain);
    this.pageOfSale = (saleId) => pageFor(this.catalogue.get(saleId));
    server.get('/', { config: { outside: '/' } }, (_request, reply) => plain.send(reply));
    // Newsletters add a slash to a link, and chats take the full stop of the sentence into it.
    for (const url of ['/sale/:saleId', '/sale/:saleId/'])
      server.get<{ Params: { saleId: string } }>(url, { config: { outside: '/sale/*' } }, (request, reply) =>
        pageFor(this.catalogue.get(/^[\w~-]*/.exec(request.params.saleId)![0])).send(reply),
      );
    this.missingPage = plain.withHeaders(neverCached);
  }
}

const isBuilt = (folder: string, page = 'index.html'): boolean => existsSync(path.join(folder, page));
const htmlIn = (folder: string, page = 'index.html'): string => readFileSync(path.join(folder, page), 'utf8');

/** Serves the storefront for the console's frame. Its files are below `/console`, because a host for staff may have no others. */
function servePreview(server: FastifyInstance, folder: string): void {
  serveFolder(server, folder, '/console/preview/');
  const page = pageOf(htmlIn(folder, previewFile), previewPolicy).withHeaders(inOwnFrames);
  const options = { config: { outside: '/console/*' } };
  server.get('/console/preview/', options, (_request, reply) => page.send(reply));
}

/** An empty page, into which the console writes the preview of a mail. */
function serveMailFrame(server: FastifyInstance, publicUrl: string | undefined): void {
  const page = pageOf('<!doctype html>', mailFramePolicy(publicUrl)).withHeaders(inOwnFrames);
  const options = { config: { outside: '/console/*' } };
  server.get('/console/mail-frame', options, (_request, reply) => page.send(reply));
}

/** Serves all files of a folder but its pages. @returns the files by their paths */
function serveFolder(server: FastifyInstance, folder: string, base: string): Map<string, PreparedResponse> {
  const files = new Map<string, PreparedResponse>();
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const type = types[path.extname(name)];
    if (type === undefined || name === 'index.html' || name === previewFile) continue;
    const url = base + name.split(path.sep).join('/');
    const headers = { 'content-type': type, ...(url.includes('/assets/') ? cachedForever : cachedShortly) };
    const file = storedFile(headers, builtBodies(path.join(folder, name)));
    const outside = url.replace(/^(\/[^/]+\/).*/, '$1*'); // The contract names folders, not each of their files.
    server.get(url, { config: { outside } }, (_request, reply) => file.send(reply));
    files.set(url, file);
  }
  return files;
}

/** Contents by coding, the smallest first. */
type Bodies = [coding: string, body: Buffer][];

/** The npm package has no compressed copies. It serves gzip only, because Brotli would take too long at startup. */
function builtBodies(file: string): Bodies {
  const identity = readFileSync(file);
  const gzip = existsSync(`${file}.gz`) ? readFileSync(`${file}.gz`) : gzipSync(identity, { level: 9 });
  const br = existsSync(`${file}.br`) ? { br: readFileSync(`${file}.br`) } : {};
  return Object.entries({ ...br, gzip, identity });
}

function pageOf(html: string, policy: string, quality: number = constants.BROTLI_MAX_QUALITY): PreparedResponse {
  const headers = { 'content-type': htmlType, ...cachedShortly, 'content-security-policy': policy };
  const br = brotliCompressSync(html, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
  const bodies = { br, gzip: gzipSync(html), identity: Buffer.from(html) };
  return storedFile(headers, Object.entries(bodies));
}

function storedFile(headers: Record<string, string>, bodies: Bodies): PreparedResponse {
  const etagOf = (body: Buffer): string => `"${createHash('sha256').update(body).digest('base64url').slice(0, 22)}"`;
  return new PreparedResponse(
    {
      ...headers,
      // Pages of shops load the element `<floodgate-sale>` from this gateway. These files are the same for everybody.
      'cross-origin-resource-policy': 'cross-origin',
    },
    bodies.map(([coding, bytes]) => ({ coding, bytes, etag: etagOf(bytes) })),
  );
}

/**
 * The content security policy of a page. It may run its own inline scripts, and load others only from this gateway.
 * Pictures of items may come from any host, and the endpoints of an identity provider may be on several.
 *
 * @param issuer the identity provider, if there is one
 */
export function pagePolicy(html: string, issuer?: string): string {
  const inline = [...html.matchAll(/<script>([^]*?)<\/script>/g)].map(
    ([, script = '']) => ` 'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  );
  const provider = issuer === undefined ? '' : ` https: ${new URL(issuer).origin}`;
  return [
    "default-src 'none'",
    `script-src 'self'${inline.join('')}`,
    "style-src 'self'",
    "img-src 'self' https: data:",
    `connect-src 'self'${provider}`,
    "worker-src 'self' blob:",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}

/** The console shows the preview of a sale in a frame. */
export const consolePolicy = (html: string, issuer?: string): string => `${pagePolicy(html, issuer)}; frame-src 'self'`;

/** The preview can send no request, and only pages of its own host can show it. */
export const previewPolicy = pagePolicy('')
  .replace("connect-src 'self'", "connect-src 'none'")
  .replace("frame-ancestors 'none'", "frame-ancestors 'self'");

/** A mail has inline styles, and loads only pictures. Uploaded ones come from the buyers' host. */
export const mailFramePolicy = (publicUrl?: string): string =>
  [
    "default-src 'none'",
    "style-src 'unsafe-inline'",
    `img-src 'self' https:${publicUrl ? ` ${new URL(publicUrl).origin}` : ''}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'self'",
  ].join('; ');
