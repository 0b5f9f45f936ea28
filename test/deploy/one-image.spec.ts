import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { makeProgram } from '../../apps/cli/src/command/program.js';
import { nodeFlagsOf } from '../../tools/local-platform/src/supervisor/services.js';
import { appNames } from './environment.js';
import { root } from './manifests.js';

const load = (name: string): Promise<any> => import(name);
const { parseDockerfile } = await load(path.join(root, 'deploy/dockerfile.mjs'));
const read = (file: string): string => readFileSync(path.join(root, 'deploy', file), 'utf8');

describe('the Dockerfile of the image with all apps', () => {
  const one = parseDockerfile(read('image/Dockerfile'));
  const perApp = parseDockerfile(read('Dockerfile'));
  const stepsOf = (stage: any, word: string): any[] => stage.steps.filter((step: any) => step.word === word);

  it("has the base image, packages and build context of the apps' own images", () => {
    expect(one.globals).toEqual(perApp.globals);
    expect(one.stages.slice(0, 2)).toEqual(perApp.stages.slice(0, 2));
    expect(read('image/Dockerfile.dockerignore')).toBe(read('Dockerfile.dockerignore'));
  });

  it.each(['USER', 'HEALTHCHECK'])("has the %s of the apps' own images", (word) => {
    expect(stepsOf(one.stages.at(-1), word)).toEqual(stepsOf(perApp.stages.at(-1), word));
  });

  it('builds every app and the command line', () => {
    const built = /for app in ([a-z -]+);/.exec(read('image/Dockerfile'))![1]!.split(' ');
    expect(new Set(built)).toEqual(new Set([...appNames, 'cli']));
  });

  it('runs no command in the last stage, which would need an emulator for other processors', () => {
    expect(stepsOf(one.stages.at(-1), 'RUN')).toEqual([]);
  });
});

describe('the entry point of the image with all apps', () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'floodgate-entry-'));
    writeFileSync(path.join(folder, 'node'), '#!/bin/sh\nprintf "%s\\n" "$@"\n', { mode: 0o755 });
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  /** The arguments that Node gets. */
  const nodeArgsOf = (...args: string[]): string[] =>
    execFileSync('/bin/sh', ['./floodgate.sh', ...args], {
      cwd: path.join(root, 'deploy/image'),
      env: { PATH: `${folder}:/usr/bin:/bin` },
      encoding: 'utf8',
    })
      .trimEnd()
      .split('\n');

  it.each([...appNames])('starts %s with the flags that it has on a local platform', (app) => {
    expect(nodeArgsOf(app, 'migrate')).toEqual([...nodeFlagsOf(app), `./../dist/${app}/main.js`, 'migrate']);
  });

  it('passes other arguments to the command line unchanged', () => {
    expect(nodeArgsOf('sale', 'list', 'two words')).toEqual(['./../dist/cli/main.js', 'sale', 'list', 'two words']);
    expect(nodeArgsOf()).toEqual(['./../dist/cli/main.js']);
  });

  it('hides no command of the command line behind an app', () => {
    const { commands } = makeProgram({ out: () => undefined, err: () => undefined });
    const names = commands.flatMap((command) => [command.name(), ...command.aliases()]);
    expect([...appNames, 'setup'].filter((app) => names.includes(app))).toEqual([]);
  });
});
