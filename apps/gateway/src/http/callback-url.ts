import type { IncomingMessage } from 'node:http';

const withSlash = /^(\/v1\/(?:payments\/callbacks|partners)\/[^?]*[^/?])\/(\?.*)?$/;

/**
 * The URL by which a request finds its route. People type the addresses for providers and partners into other companies' forms, often
 * with a slash at the end, and a refused callback leaves a paid order waiting. Signatures cover `request.originalUrl`.
 */
export const routedUrl = ({ url = '/' }: IncomingMessage): string =>
  url.startsWith('/v1/pa') ? url.replace(withSlash, '$1$2') : url;
