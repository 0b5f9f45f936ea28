// Builds and pushes the images of all apps, and writes their digests where the manifests read them:
//   node deploy/images.mjs registry.example.com/floodgate
//   node deploy/images.mjs oci:FOLDER            into a folder (an OCI layout with APP-TAG for each); needs podman or buildah
// Options:
//   --tag TAG            default: the version in package.json
//   --manifests FILE     default: k8s/overlays/prod/kustomization.yaml
//   --engine PROGRAM     docker, podman or buildah; default: the first one on PATH
//   -- OPTIONS           for the engine's build, for example: -- --secret id=ca,src=company-ca.pem
import { execFileSync, spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const root = path.resolve(import.meta.dirname, '..');
const engines = ['docker', 'podman', 'buildah'];

/** All apps that get an image: those that run as a server. */
export const apps = readdirSync(path.join(root, 'apps')).filter(
  (app) => app !== 'cli' && existsSync(path.join(root, 'apps', app, 'src/main.ts')),
);

/**
 * Writes the images into the `images` of a kustomization.
 * @param pushed `{ app, digest, name }`; without `name`, the manifest keeps its image name
 * @throws if the text names none of them
 */
export function withDigests(text, pushed) {
  let found = 0;
  const lines = text.split('\n').map((line) => {
    const [, app, newName] = /^ {2}- \{ name: floodgate\/([a-z-]+), newName: ([^,\s]+), .*\}$/.exec(line) ?? [];
    const image = pushed.find((one) => one.app === app);
    if (!image) return line;
    found++;
    return `  - { name: floodgate/${app}, newName: ${image.name ?? newName}, digest: ${image.digest} }`;
  });
  if (found === 0) throw new Error('there is no line `- { name: floodgate/APP, newName: …, newTag: … }` in it');
  return lines.join('\n');
}

/** The engine's commands that build and push one app. `digest` returns the digest of the pushed image. */
function commandsFor(engine, { app, target, tag, options, folder }) {
  const isFolder = target.startsWith('oci:');
  const name = isFolder ? `floodgate/${app}` : `${target}/${app}`;
  const reference = `${name}:${tag}`;
  const recipe = ['--file', 'deploy/Dockerfile', '--build-arg', `APP=${app}`, '--tag', reference, ...options, '.'];
  if (engine === 'docker')
    return {
      name,
      build: ['build', ...recipe],
      push: ['push', reference],
      digest: () => {
        const known = execFileSync(engine, ['inspect', '--format', '{{join .RepoDigests "\\n"}}', reference], {
          encoding: 'utf8',
        });
        return known
          .split('\n')
          .find((line) => line.startsWith(`${name}@`))
          .split('@')[1];
      },
    };
  const digestFile = path.join(folder, app);
  return {
    ...(isFolder ? {} : { name }),
    // Podman and Buildah find the ignore file and cache steps only with these options.
    build: ['build', '--layers', '--ignorefile', 'deploy/Dockerfile.dockerignore', ...recipe],
    push: ['push', '--digestfile', digestFile, reference, ...(isFolder ? [`${target}:${app}-${tag}`] : [])],
    digest: () => readFileSync(digestFile, 'utf8').trim(),
  };
}

function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      tag: { type: 'string', default: JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')).version },
      manifests: { type: 'string', default: path.join(root, 'k8s/overlays/prod/kustomization.yaml') },
      engine: { type: 'string', default: engines.find((name) => !spawnSync(name, ['--version']).error) },
    },
  });
  const [given, ...options] = positionals;
  if (!given) throw new Error('name a registry with a path, or oci:FOLDER');
  if (!engines.includes(values.engine)) throw new Error(`an engine is needed: ${engines.join(', ')}`);
  const target = given.startsWith('oci:') ? `oci:${path.resolve(given.slice(4))}` : given.replace(/\/$/, '');
  if (target.startsWith('oci:')) {
    if (values.engine === 'docker') throw new Error('docker cannot write into a folder: use podman or buildah');
    mkdirSync(target.slice(4), { recursive: true });
  }
  const manifests = path.resolve(values.manifests);
  withDigests(readFileSync(manifests, 'utf8'), [{ app: 'gateway', digest: '' }]); // Check the manifest before the long build.
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-images-'));
  try {
    const run = (args) => execFileSync(values.engine, args, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] });
    const all = apps.map((app) => ({
      app,
      ...commandsFor(values.engine, { app, target, tag: values.tag, options, folder }),
    }));
    for (const { build } of all) run(build);
    for (const { push } of all) run(push);
    const pushed = all.map(({ app, name, digest }) => ({ app, name, digest: digest() }));
    writeFileSync(manifests, withDigests(readFileSync(manifests, 'utf8'), pushed));
    for (const { app, digest } of pushed) console.log(`${app} ${digest}`);
    console.log(`written into ${path.relative(process.cwd(), manifests)}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

// The real path, because the script may be called through a symbolic link.
if (
  existsSync(process.argv[1] ?? '') &&
  realpathSync(process.argv[1]) === realpathSync(fileURLToPath(import.meta.url))
) {
  try {
    main();
  } catch (error) {
    console.error(`images: ${error.message}`);
    process.exitCode = 1;
  }
}
