/** What the other containers and the operating system need during a drop. */
const othersMb = 1_920;
const minMb = 512;
/** About 200,000 connections, which is close to what Linux tracks by default. */
const maxMb = 8_192;

/** The proxy's memory limit in MiB, which decides how many pages stay connected: up to half of the server's memory. */
export function proxyMemoryMb(serverBytes: number): number {
  const serverMb = serverBytes / 2 ** 20;
  const spareMb = Math.min(serverMb - othersMb, serverMb / 2, maxMb);
  return Math.max(minMb, Math.floor(spareMb / 64) * 64);
}

/** The Compose file with the proxy's limit for a server with this much memory. */
export const withProxyMemory = (compose: string, serverBytes: number): string =>
  compose.replace(/(?<=^ {2}proxy:\n(?: {4}.*\n)* {4}mem_limit: )\d+/m, String(proxyMemoryMb(serverBytes)));
