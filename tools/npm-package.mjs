// The folder that npm packs as `floodgate`.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** npm adds these to every package. */
const always = ['README.md', 'LICENSE'];
/** `private` keeps a clone from being published, and would do the same to the package. */
const onlyInClones = ['dependencies', 'devDependencies', 'overrides', 'private', 'scripts', 'workspaces'];

/**
 * Copies the built platform into dist/npm, and returns this folder. Its package.json names only sharp, which has binaries for each
 * machine. All other packages are in dist/packages.
 */
export function stagePackage(root) {
  const folder = path.join(root, 'dist', 'npm');
  const own = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
  const manifest = {
    ...Object.fromEntries(Object.entries(own).filter(([name]) => !onlyInClones.includes(name))),
    dependencies: { sharp: own.dependencies.sharp },
  };
  rmSync(folder, { recursive: true, force: true });
  for (const file of [...manifest.files.filter((name) => !name.startsWith('!')), ...always])
    cpSync(path.join(root, file), path.join(folder, file), { recursive: true });
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  return folder;
}
