// Provides the programs that the chart's rendering and drills need.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

/** The package of conda-forge that has each program. */
const packages = {
  actionlint: 'actionlint',
  caddy: 'caddy',
  'docker-compose': 'docker-compose',
  etcd: 'etcd',
  helm: 'kubernetes-helm',
  'kube-apiserver': 'kubernetes-server',
  kubectl: 'kubernetes-client',
};

const inPath = (name) =>
  (process.env.PATH ?? '')
    .split(path.delimiter)
    .map((folder) => path.resolve(folder, name))
    .find((file) => existsSync(file));

/**
 * Finds a program in the PATH, or else installs it with micromamba into the user's cache.
 * @returns its path
 */
export function provideProgram(name) {
  const prefix = path.join(homedir(), '.cache/floodgate-programs', packages[name]);
  const program = inPath(name) ?? path.join(prefix, 'bin', name);
  if (existsSync(program)) return program;
  const micromamba = inPath('micromamba');
  if (!micromamba) throw new Error(`missing on this machine: ${name}, or micromamba, which installs it`);
  const options = ['--yes', '--quiet', '--override-channels', '--channel', 'conda-forge', '--prefix', prefix];
  execFileSync(micromamba, ['create', ...options, packages[name]], { stdio: 'pipe' });
  return program;
}
