/**
 * @seconds 1070
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import path from 'node:path';

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { parse } from 'yaml';

import { floodgateDir, repositoryRoot } from '../../tools/local-platform/src/config.js';
import { Containers } from '../support/servers/containers.js';
import { chartTests, oneImage } from './containers/chart.js';
import { composeTests } from './containers/compose.js';
import { productionTests } from './production/sale.js';

const root = repositoryRoot();
const load = (name: string): Promise<any> => import(name);
const { apps }: { apps: string[] } = await load(path.join(root, 'deploy/images.mjs'));
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));

/** A build needs this machine's certificate authorities, because it may reach the registry only through a company's proxy. */
const authorities = ['--secret', 'id=ca,src=/etc/ssl/certs/ca-certificates.crt'];
const buildMs = 900_000;

// Both Dockerfiles begin with the same steps. With one engine, these run only once.
describe('promise: the platform sells from its container images', () => {
  let folder: string;
  let containers: Containers;

  beforeAll(async () => {
    mkdirSync(floodgateDir(), { recursive: true });
    folder = mkdtempSync(path.join(floodgateDir(), `test-${process.pid}-containers-`));
    containers = await Containers.prepare(folder);
    await containers.makeBaseImage();
  }, 600_000);

  afterAll(() => containers?.remove(), 120_000);

  it(
    'one command builds and pushes the images, and writes their digests into the manifests',
    async () => {
      const manifests = path.join(folder, 'kustomization.yaml');
      cpSync(path.join(root, 'k8s/overlays/prod/kustomization.yaml'), manifests);
      await containers.run(process.execPath, [
        'deploy/images.mjs',
        `oci:${folder}/pushed`,
        ...['--tag', 'dev', '--engine', 'buildah', '--manifests', manifests, '--', ...authorities],
      ]);
      const written = parse(readFileSync(manifests, 'utf8')).images as { name: string; digest: string }[];
      expect(written.map(({ name }) => path.basename(name)).toSorted()).toEqual(
        apps.filter((app) => app !== 'sandbox-payment'),
      );
      const { manifests: pushed } = JSON.parse(readFileSync(path.join(folder, 'pushed/index.json'), 'utf8'));
      for (const { name, digest } of written)
        expect(pushed).toContainEqual(
          expect.objectContaining({
            digest,
            annotations: { 'org.opencontainers.image.ref.name': `${path.basename(name)}-dev` },
          }),
        );
    },
    buildMs,
  );

  it(
    'the one image is built from its Dockerfile, and has the command line and the setup',
    async () => {
      await containers.run('buildah', [
        ...['build', '--layers', '--pull-never', '--file', 'deploy/image/Dockerfile', '--tag', oneImage],
        ...['--ignorefile', 'deploy/image/Dockerfile.dockerignore', ...authorities, '.'],
      ]);
      const [printed, help, sbom] = await Promise.all([
        containers.run('podman', ['run', oneImage, '--version']),
        containers.run('podman', ['run', oneImage, 'setup', '--help']),
        containers.run('podman', ['run', '--entrypoint', 'cat', oneImage, 'sbom.cdx.json']),
      ]);
      expect(printed).toBe(version);
      expect(help).toContain('--test-payments');
      expect(JSON.parse(sbom).components).toContainEqual(expect.objectContaining({ name: 'amqplib' }));
    },
    buildMs,
  );

  describe('as the manifests for production say', () => {
    productionTests(() => containers);
  });

  describe('as the Compose file says', () => {
    composeTests(() => containers);
  });

  describe('as the chart says', () => {
    chartTests(() => containers);
  });
});
