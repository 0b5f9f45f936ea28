import { readFileSync } from 'node:fs';
import type { CliConfig } from '../config.js';
import { fileFailure, usageFailure } from '../failure.js';
import { SavedLogins } from '../staff/saved-logins.js';
import type { Connection } from './local-platform.js';

export interface ConnectionOptions {
  readonly url?: string;
  readonly tokenFile?: string;
  /** Allows sending the token over plain HTTP to another machine. */
  readonly allowHttp?: boolean;
}

/**
 * Allows only characters of a JWT: fetch quotes an invalid header value in its error message, which would print the
 * token.
 */
const tokenPattern = /^[\x21-\x7e]{1,8192}$/;

export const isLoopback = (hostname: string): boolean => /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])$/.test(hostname);

/**
 * Options override the environment, and a token file overrides a token, which overrides a saved login.
 * Messages never contain the token.
 * @throws Failure usage, with the missing or invalid setting
 */
export function readConnection(options: ConnectionOptions, config: CliConfig): Connection {
  if (config.local && options.url === undefined && options.tokenFile === undefined) return config.local;
  const url = readGatewayUrl(options, config);
  return { url, token: readToken(options.tokenFile, config, url) };
}

/** @throws Failure usage */
export function readGatewayUrl({ url: given, allowHttp = false }: ConnectionOptions, config: CliConfig): URL {
  const text = given ?? config.url;
  if (text === undefined && config.local)
    throw usageFailure('no gateway URL: pass --url or set FLOODGATE_URL (the local platform needs no token)');
  if (text === undefined)
    throw usageFailure('no gateway URL: pass --url or set FLOODGATE_URL (no local platform is running)');
  const url = URL.canParse(text) ? new URL(text) : null;
  if (!url || !/^https?:$/.test(url.protocol))
    throw usageFailure('the gateway URL must look like https://sales.example');
  if (url.username || url.password)
    throw usageFailure('the gateway URL must not contain a username or password: use a token instead');
  if (url.search || url.hash) throw usageFailure('the gateway URL must not contain ? or #');
  if (url.protocol === 'http:' && !isLoopback(url.hostname) && !allowHttp) {
    throw usageFailure(
      `plain HTTP would expose your token on its way to ${url.hostname}: use https, or add --allow-http`,
    );
  }
  if (!url.pathname.endsWith('/')) url.pathname += '/';
  return url;
}

function readToken(tokenFile: string | undefined, config: CliConfig, url: URL): string {
  const { token, tokenFile: otherFile } = config;
  const file = tokenFile ?? (token === undefined ? otherFile : undefined);
  const text = file === undefined ? (token ?? savedToken(config, url)) : readTokenFile(file);
  if (text === undefined)
    throw usageFailure(
      'not logged in: run "floodgate login ADDRESS", pass --token-file FILE (- for stdin), or set FLOODGATE_TOKEN or FLOODGATE_TOKEN_FILE',
    );
  const trimmed = text.trim();
  if (!tokenPattern.test(trimmed))
    throw usageFailure(
      `the token ${file === undefined ? 'in FLOODGATE_TOKEN' : `in ${file}`} is not a single line of printable characters`,
    );
  return trimmed;
}

function savedToken({ loginsFile }: CliConfig, url: URL): string | undefined {
  const login = new SavedLogins(loginsFile).find(url);
  if (login && Date.parse(login.expiresAt) <= Date.now())
    throw usageFailure(`your login has expired: run "floodgate login ${login.accountId}"`);
  return login?.token;
}

function readTokenFile(file: string): string {
  try {
    return readFileSync(file === '-' ? 0 : file, 'utf8');
  } catch (error) {
    throw fileFailure(`the token file ${file}`, 'read', error);
  }
}
