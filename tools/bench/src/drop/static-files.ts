import { chmodSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { request } from 'undici';

/**
 * Saves the gateway's compressed responses in a folder.
 * @returns the changes to the proxy's configuration with which nginx serves them by itself
 */
export async function serveStatically(
  gatewayUrl: string,
  paths: readonly string[],
  folder: string,
): Promise<Record<string, string>> {
  chmodSync(folder, 0o755); // nginx may run as another user.
  const locations = paths.map(async (route, nth) => {
    const { statusCode, body } = await request(new URL(route, gatewayUrl), {
      headers: { 'accept-encoding': 'br, gzip' },
    });
    if (statusCode !== 200) throw new Error(`GET ${route} failed with ${statusCode}`);
    const file = path.join(folder, `file-${nth}`);
    writeFileSync(file, await body.bytes());
    chmodSync(file, 0o644);
    return `location = ${route} { alias ${file}; }`;
  });
  const anchor = 'include floodgate/*.conf;';
  return { [anchor]: [anchor, ...(await Promise.all(locations))].join('\n') };
}
