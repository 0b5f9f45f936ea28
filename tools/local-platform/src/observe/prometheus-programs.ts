import path from 'node:path';

import type { ToolsConfig } from '../config.js';
import { canInstall, install } from '../infra/apt.js';
import { findBinary } from '../process/find-binary.js';

export interface PrometheusPrograms {
  readonly prometheus: string;
  readonly promtool: string;
  /** Null if it is missing and cannot be installed: then alerts are shown, but not sent. */
  readonly alertmanager: string | null;
}

const debianPackages = ['prometheus', 'prometheus-alertmanager'];

/** Finds Prometheus, promtool and Alertmanager, and installs them if possible. Throws an error if Prometheus is still missing. */
export async function providePrometheus(
  config: ToolsConfig,
  logDir: string,
  note: (line: string) => void,
): Promise<PrometheusPrograms> {
  const found = lookUp(config);
  if (found?.alertmanager) return found;
  if (!canInstall()) {
    if (found) {
      note('alertmanager is missing: alerts are shown, but not sent');
      return found;
    }
    throw new Error(
      `missing on this machine: prometheus and promtool; install the package prometheus, or run as root on Debian or Ubuntu`,
    );
  }
  note(`installing ${debianPackages.join(' and ')} with apt-get (starts no system service)`);
  await install(debianPackages, path.join(logDir, 'apt.log'));
  const installed = lookUp(config);
  if (!installed) throw new Error('prometheus is still missing, though apt-get installed its package');
  return installed;
}

function lookUp({ PATH }: ToolsConfig): PrometheusPrograms | null {
  const prometheus = findBinary(PATH, 'prometheus');
  const promtool = findBinary(PATH, 'promtool');
  // Debian's package has its own name for the program.
  const alertmanager = findBinary(PATH, 'prometheus-alertmanager') ?? findBinary(PATH, 'alertmanager') ?? null;
  return prometheus && promtool ? { prometheus, promtool, alertmanager } : null;
}
