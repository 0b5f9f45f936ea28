/**
 * @seconds 85
 */
import { beforeAll, describe, expect, it } from '@jest/globals';
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { loadToolsConfig, repositoryRoot } from '../../tools/local-platform/src/config.js';
import { rulesDir } from '../../tools/local-platform/src/observe/observer.js';
import { providePrometheus } from '../../tools/local-platform/src/observe/prometheus-programs.js';
import { floodgateDir } from '../../tools/local-platform/src/supervisor/clone-platform.js';

const testsDir = path.join(repositoryRoot(), 'deploy', 'prometheus', 'tests');
const tests = readdirSync(testsDir).map((file) => path.join(testsDir, file));
const names = readdirSync(rulesDir()).map((file) => path.basename(file, '.yaml'));
/** Long, because installing a package may have to wait for another installation. */
const installWithinMs = 400_000;

describe('the Prometheus rules', () => {
  let promtool: string;
  beforeAll(async () => {
    ({ promtool } = await providePrometheus(loadToolsConfig(), path.join(floodgateDir(), 'logs'), () => undefined));
  }, installWithinMs);

  const run = (...args: string[]) => spawnSync(promtool, args, { encoding: 'utf8' });

  it('are valid', () => {
    const files = names.map((name) => path.join(rulesDir(), `${name}.yaml`));
    const { status, stderr } = run('check', 'rules', ...files);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });

  it('are loaded by the configuration of deploy/compose.yaml', () => {
    const { status, stdout, stderr } = run(
      'check',
      'config',
      path.join(repositoryRoot(), 'deploy', 'prometheus', 'prometheus.yaml'),
    );
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toContain(`${names.length} rule files found`);
  });

  it('pass their test cases', () => {
    const { status, stderr } = run('test', 'rules', ...tests);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  });
});
