import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { buildCheckout } from '../../tools/bench/src/other-checkout.js';
import { repositoryRoot } from '../../tools/local-platform/src/config.js';
import { machineCertificates } from '../support/servers/machine-certificates.js';

/** The folder of a built checkout of a release. A commit never changes, so each machine builds it once, into the user's cache. */
export async function releasedCheckout(release: string): Promise<string> {
  const folder = path.join(homedir(), '.cache/floodgate-releases', release);
  if (!existsSync(folder)) await buildRelease(release, folder);
  return folder;
}

/** Builds the release from the repository's history. The folder appears only when the build is complete. */
async function buildRelease(release: string, folder: string): Promise<void> {
  const stateDir = `${folder}.${process.pid}`;
  const clone = path.join(stateDir, 'clone');
  mkdirSync(path.join(stateDir, 'logs'), { recursive: true });
  if (machineCertificates) process.env['NODE_EXTRA_CA_CERTS'] = machineCertificates; // For npm.
  try {
    execFileSync('git', ['clone', '--quiet', '--no-checkout', repositoryRoot(), clone]);
    execFileSync('git', ['checkout', '--quiet', release], { cwd: clone });
    await buildCheckout(clone, { stateDir, signal: AbortSignal.timeout(500_000), note: () => undefined });
    if (!existsSync(folder)) renameSync(clone, folder);
  } finally {
    rmSync(stateDir, { recursive: true });
  }
}
