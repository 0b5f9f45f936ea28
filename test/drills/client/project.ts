import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { machineCertificates } from '../../support/servers/machine-certificates.js';
import { installClient } from '../../support/shops/shop.js';

export const inRepository = (name: string): string => path.join(repositoryRoot(), name);

/** A front-end team's project, by default outside the repository. */
export class Project {
  readonly folder: string;

  constructor(parent = tmpdir()) {
    mkdirSync(parent, { recursive: true });
    this.folder = mkdtempSync(path.join(parent, 'front-end-'));
  }

  /** A project as deep in the repository as the examples are, for those that link to `../../libs/client`. */
  static besideExamples(): Project {
    return new Project(inRepository('.floodgate'));
  }

  /** Copies a folder of the repository, and installs its lockfile and the packed client. */
  async install(source: string): Promise<void> {
    await this.installLockfile(source);
    await installClient(this.folder);
  }

  async installLockfile(source: string): Promise<void> {
    const filter = (name: string): boolean => !['node_modules', '.next', '.data', 'dist'].includes(path.basename(name));
    cpSync(inRepository(source), this.folder, { recursive: true, filter });
    await this.run('npm', ['ci', '--prefer-offline'], { ...process.env, NODE_EXTRA_CA_CERTS: machineCertificates });
  }

  /** @returns what the program has printed */
  run(program: string, args: string[], env: NodeJS.ProcessEnv = process.env): Promise<string> {
    return new Promise((resolve, reject) => {
      execFile(program, args, { cwd: this.folder, env, timeout: 170_000 }, (error, output) =>
        error ? reject(new Error(error.message + output)) : resolve(output),
      );
    });
  }

  path(name: string): string {
    return path.join(this.folder, name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  write(name: string, text: string): void {
    writeFileSync(this.path(name), text);
  }

  remove(): void {
    rmSync(this.folder, { recursive: true });
  }
}
