import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { named, type Manifest } from '../../deploy/manifests.js';
import { ownCpuShare, type Containers } from '../../support/servers/containers.js';
import { eventually } from '../../support/eventually.js';
import type { Secret } from './rendered-secrets.js';

export interface Pod {
  readonly name: string;
  /** Its own address in 127.0.0.0/8, because all pods share the machine's network. */
  readonly address: string;
  /** The pod's template in the manifests. */
  readonly template: Manifest;
}

export interface PodOptions {
  /** For the volumes. */
  readonly folder: string;
  /** Returns the lines of a pod's /etc/hosts. The pod can look up no other name. */
  readonly hostsOf: (pod: string) => readonly string[];
  readonly secretOf: (name: string) => Secret;
  /** The last options of `podman run`, which select the image. */
  readonly imageOf: (image: string) => readonly string[];
}

/** Runs pods with podman as their manifests say: images, commands, settings, volumes, users, rights and memory limits. */
export class Pods {
  /** The names of all containers. */
  private readonly names: string[] = [];

  constructor(
    private readonly containers: Containers,
    private readonly manifests: Manifest[],
    private readonly options: PodOptions,
  ) {
    mkdirSync(options.folder, { recursive: true });
    writeFileSync(this.inside('nsswitch.conf'), 'passwd: files\ngroup: files\nhosts: files\n');
  }

  /** @param workload such as `Deployment/gateway` */
  async start(workload: string, name: string, address: string): Promise<Pod> {
    const { spec } = named(this.manifests, workload);
    const pod = { name, address, template: spec.template.spec };
    for (const volume of spec.volumeClaimTemplates ?? []) this.fillVolume(pod, volume);
    this.fillVolumes(pod);
    writeFileSync(this.inside(`${name}.hosts`), `127.0.0.1 localhost\n${this.options.hostsOf(name).join('\n')}\n`);
    for (const container of pod.template.containers) {
      this.names.push(containerName(name, container));
      await this.containers.run('podman', ['run', '--detach', ...ownCpuShare, ...this.optionsOf(pod, container)]);
    }
    return pod;
  }

  /** Waits until the readiness probe succeeds. If it does not, the error contains the pod's log. */
  async untilReady(pod: Pod): Promise<void> {
    const { name, address, template } = pod;
    const [{ ports, readinessProbe }] = template.containers;
    const { path: probe, port } = readinessProbe.httpGet;
    const { containerPort } = ports.find((one: Manifest) => one.name === port);
    try {
      await eventually(
        async () => {
          const response = await fetch(`http://${address}:${containerPort}${probe}`);
          if (!response.ok) throw new Error(await response.text());
        },
        { timeoutMs: 120_000 },
      );
    } catch (error) {
      const log = await this.logOf(pod);
      throw new Error(`${name} is not ready: ${(error as Error).message}\n${log}`, { cause: error });
    }
  }

  /** Writes the volumes of a running pod again, as Kubernetes does when a Secret has changed. */
  fillVolumes(pod: Pod): void {
    for (const volume of pod.template.volumes ?? []) this.fillVolume(pod, volume);
  }

  /** Runs a command in the first container. @returns its output */
  run({ name, template }: Pod, ...command: string[]): Promise<string> {
    return this.containers.run('podman', ['exec', containerName(name, template.containers[0]), ...command]);
  }

  /** The end of the first container's log. */
  logOf({ name, template }: Pod): Promise<string> {
    const own = containerName(name, template.containers[0]);
    return this.containers.run('sh', ['-c', 'podman logs --tail 20 "$0" 2>&1', own]);
  }

  /** Ends a pod with one container as Kubernetes does. @throws if it has a fault, or must be killed */
  async end(pod: Pod): Promise<void> {
    const { name, template } = pod;
    const [container] = template.containers;
    const pauseS: number = container.lifecycle.preStop.sleep.seconds;
    await delay(pauseS * 1_000);
    const own = containerName(name, container);
    await this.containers.run('podman', [
      'stop',
      '--time',
      String(template.terminationGracePeriodSeconds - pauseS),
      own,
    ]);
    const code = await this.containers.run('podman', ['inspect', '--format', '{{.State.ExitCode}}', own]);
    if (code !== '0') throw new Error(`${name} ended with ${code}:\n${await this.logOf(pod)}`);
  }

  /** Kills all pods. */
  async remove(): Promise<void> {
    await this.containers.run('podman', ['rm', '--force', '--ignore', '--time', '0', ...this.names]);
  }

  private optionsOf({ name, address, template }: Pod, container: Manifest): string[] {
    const { runAsUser, runAsGroup, fsGroup } = template.securityContext;
    const { readOnlyRootFilesystem, allowPrivilegeEscalation, capabilities } = container.securityContext;
    const env: Record<string, string> = Object.fromEntries(
      (container.env ?? []).map(({ name: key, value }: Manifest) => [
        key,
        ['0.0.0.0', '::'].includes(value) ? address : value,
      ]),
    );
    const mounts = (container.volumeMounts ?? []).map(
      ({ name: volume, mountPath, readOnly }: Manifest) =>
        `${this.inside(name, volume)}:${mountPath}${readOnly ? ':ro' : ''}`,
    );
    const files = [
      `${this.inside(`${name}.hosts`)}:/etc/hosts:ro`,
      `${this.inside('nsswitch.conf')}:/etc/nsswitch.conf:ro`,
    ];
    return [
      ...['--name', containerName(name, container), '--no-hosts', '--http-proxy=false', '--log-driver', 'k8s-file'],
      ...['--user', `${runAsUser}:${runAsGroup}`, '--group-add', String(fsGroup)],
      ...['--memory', container.resources.limits.memory.replace('i', '').toLowerCase()],
      ...(readOnlyRootFilesystem ? ['--read-only', '--read-only-tmpfs=false'] : []),
      ...(allowPrivilegeEscalation ? [] : ['--security-opt', 'no-new-privileges']),
      ...capabilities.drop.flatMap((capability: string) => ['--cap-drop', capability]),
      ...Object.entries(env).flatMap(([key, value]) => ['--env', `${key}=${value}`]),
      ...[...mounts, ...files].flatMap((mount) => ['--volume', mount]),
      ...(container.command ? ['--entrypoint', JSON.stringify(container.command)] : []),
      ...this.options.imageOf(container.image),
      ...(container.args ?? []),
    ];
  }

  private fillVolume({ name, template }: Pod, volume: Manifest): void {
    const { fsGroup } = template.securityContext;
    const folder = this.inside(name, volume.name ?? volume.metadata.name);
    mkdirSync(folder, { recursive: true });
    chownSync(folder, 0, fsGroup);
    chmodSync(folder, 0o2775);
    const secrets = volume.projected?.sources.map(({ secret }: Manifest) => secret) ?? [volume.secret].filter(Boolean);
    const files: [string, string][] = secrets.flatMap(({ name: projected, secretName, items }: Manifest) => {
      const secret = this.options.secretOf(projected ?? secretName);
      return items ? items.map(({ key, path: file }: Manifest) => [file, secret[key]]) : Object.entries(secret);
    });
    if (volume.configMap)
      files.push(...Object.entries<string>(named(this.manifests, `ConfigMap/${volume.configMap.name}`).data));
    const { defaultMode = 0o644 } = volume.projected ?? volume.secret ?? {};
    for (const [file, text] of files) {
      writeFileSync(path.join(folder, file), text);
      chownSync(path.join(folder, file), 0, fsGroup);
      chmodSync(path.join(folder, file), defaultMode);
    }
  }

  private inside(...names: string[]): string {
    return path.join(this.options.folder, ...names);
  }
}

const containerName = (pod: string, { name }: Manifest): string => `${pod}-${name}`;
