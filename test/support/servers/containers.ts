import { execFile, type ExecFileException } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import { canInstall, install } from '../../../tools/local-platform/src/infra/apt.js';
import { findBinary } from '../../../tools/local-platform/src/process/find-binary.js';

const programs = ['buildah', 'podman', 'runc', 'conmon', 'debootstrap'];
/** What Node needs beyond a minimal Debian. */
const inNodeImage = ['ca-certificates', 'libatomic1'];
const root = repositoryRoot();
/** What Debian's slim images leave out. Each push would compress it again. */
const notInSlim = [
  './var/cache/apt/*',
  './var/lib/apt/lists/*',
  './usr/share/doc',
  './usr/share/locale',
  './usr/share/man',
];

/**
 * For `podman run`: gives the container as much CPU as any process has. By default, all containers together get that much, so
 * their services would time out beside a busy drill.
 */
export const ownCpuShare = ['--cgroup-parent', '/'];

/**
 * Builds and runs containers as root on Debian, without a daemon or a registry. They use the machine's network. The settings also
 * work inside most sandboxes: builds in a chroot, cgroups without systemd, and few open files.
 */
export class Containers {
  private constructor(
    /** {@link remove} deletes it, also the files that others keep in it. */
    readonly folder: string,
    /** Environment variables for podman and buildah. */
    readonly env: NodeJS.ProcessEnv,
  ) {}

  /** @param folder stores images and containers. It must not be on an overlay file system */
  static async prepare(folder: string): Promise<Containers> {
    await installPrograms(folder);
    const files = {
      'storage.conf': `[storage]\ndriver = "overlay"\ngraphroot = "${folder}/images"\nrunroot = "${folder}/run"\n`,
      'containers.conf': `[containers]
netns = "host"
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
runtime = "runc"
tmp_dir = "${folder}/engine"
`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
    return new Containers(folder, {
      ...process.env,
      BUILDAH_ISOLATION: 'chroot',
      CONTAINERS_STORAGE_CONF: path.join(folder, 'storage.conf'),
      CONTAINERS_CONF: path.join(folder, 'containers.conf'),
    });
  }

  /** Runs a program with the environment variables in `env`. If it fails, the error contains the end of its output. */
  run(program: string, args: readonly string[]): Promise<string> {
    return new Promise((resolve, reject) => {
      const done = (error: ExecFileException | null, stdout: string, stderr: string): void => {
        const end = (stdout + stderr).slice(-4_000);
        if (error) reject(new Error(`${program} ${args.slice(0, 3).join(' ')} failed: ${end}`, { cause: error }));
        else resolve(stdout.trim());
      };
      execFile(program, args, { cwd: root, env: this.env, maxBuffer: 2 ** 28 }, done);
    });
  }

  /** Builds the base image of deploy/Dockerfile from Debian, this machine's Node, and npm. */
  async makeBaseImage(): Promise<void> {
    const image = /^ARG NODE=(\S+)$/m.exec(readFileSync(path.join(root, 'deploy/Dockerfile'), 'utf8'))![1]!;
    const suite = /-([a-z]+)-slim$/.exec(image)![1]!;
    const files = path.join(this.folder, 'base');
    mkdirSync(files);
    await this.run('tar', ['--extract', '--file', await this.provideDebian(suite), '--directory', files]);
    const npm = path.dirname(
      path.dirname(await this.run('readlink', ['--canonicalize', await this.run('which', ['npm'])])),
    );
    cpSync(process.execPath, path.join(files, 'usr/local/bin/node'));
    cpSync(npm, path.join(files, 'usr/local/lib/node_modules/npm'), { recursive: true, dereference: true });
    symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', path.join(files, 'usr/local/bin/npm'));
    const recipe = path.join(this.folder, 'base.Dockerfile');
    writeFileSync(recipe, 'FROM scratch\nCOPY . /\nENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n');
    await this.run('buildah', ['build', '--file', recipe, '--tag', `docker.io/library/${image}`, files]);
    rmSync(files, { recursive: true });
  }

  /** Ends every container, and removes all images. */
  async remove(): Promise<void> {
    await this.run('podman', ['rm', '--all', '--force', '--time', '15']);
    await this.run('podman', ['rmi', '--all', '--force']);
    // Podman mounts this folder on itself, and does not always unmount it.
    await this.run('umount', ['--recursive', path.join(this.folder, 'images/overlay')]).catch(() => undefined);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Installs a small Debian into the user's cache, once for each machine. @returns its archive */
  private async provideDebian(suite: string): Promise<string> {
    const archive = path.join(homedir(), '.cache/floodgate-programs', `debian-${suite}-${inNodeImage.join('-')}.tar`);
    if (existsSync(archive)) return archive;
    const files = path.join(this.folder, 'debian');
    await this.run('debootstrap', ['--variant=minbase', `--include=${inNodeImage.join()}`, suite, files]);
    mkdirSync(path.dirname(archive), { recursive: true });
    const unfinished = `${archive}.${process.pid}`;
    const exclusions = notInSlim.map((pattern) => `--exclude=${pattern}`);
    await this.run('tar', ['--create', '--file', unfinished, ...exclusions, '--directory', files, '.']);
    renameSync(unfinished, archive);
    return archive;
  }
}

async function installPrograms(folder: string): Promise<void> {
  const missing = programs.filter(
    (name) => findBinary(process.env['PATH'] ?? '', name, `/usr/sbin/${name}`) === undefined,
  );
  if (missing.length === 0) return;
  if (!canInstall()) throw new Error(`install ${missing.join(', ')}, or run this as root on Debian or Ubuntu`);
  const log = path.join(folder, 'apt.log');
  await install(missing, log);
}
