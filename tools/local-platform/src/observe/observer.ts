import path from 'node:path';

import { freePort } from '@floodgate/platform/ports';
import { loadToolsConfig, repositoryRoot } from '../config.js';
import { searchPath } from '../process/find-binary.js';
import { retryTakenPorts } from '../process/taken-port.js';
import { noteTrouble, SupervisedProcess } from '../process/supervised-process.js';
import type { RunFile } from '../supervisor/run-file.js';
import { loadSecrets } from '../infra/secrets.js';
import { alertmanagerServer } from './alertmanager-server.js';
import { prometheusServer } from './prometheus-server.js';
import { providePrometheus } from './prometheus-programs.js';

/** Short enough to show the first minute of a sale. */
const intervalSeconds = 5;
export const rulesDir = (): string => path.join(repositoryRoot(), 'deploy', 'prometheus', 'rules');
/** The alerts about the proxy, which only the one-server installation loads. */
export const edgeRulesFile = (): string =>
  path.join(repositoryRoot(), 'deploy/server/config/prometheus/rules/edge.yaml');

export interface ObserverOptions {
  readonly stateDir: string;
  readonly logDir: string;
  readonly note: (line: string) => void;
  /** Replaces the rules in `deploy/prometheus/rules`. */
  readonly ruleFiles?: readonly string[];
  readonly intervalSeconds?: number;
}

/** A private Prometheus for a running platform, and an Alertmanager that sends its alerts to notification. Both end with this process. */
export class Observer {
  private constructor(
    readonly url: string,
    /** Null if Alertmanager is missing. */
    readonly alertmanagerUrl: string | null,
    private readonly servers: readonly SupervisedProcess[],
  ) {}

  /** Starts both and waits until they are ready. Throws if it is missing and cannot be installed. */
  static start(run: RunFile, options: ObserverOptions): Promise<Observer> {
    return retryTakenPorts(() => Observer.startOnce(run, options));
  }

  private static async startOnce(run: RunFile, options: ObserverOptions): Promise<Observer> {
    const { stateDir, logDir, note } = options;
    const config = loadToolsConfig();
    const { prometheus, alertmanager } = await providePrometheus(config, logDir, note);
    const env = { PATH: searchPath(config.PATH), LANG: 'C.UTF-8' };
    const port = await freePort();
    const alertmanagerPort = alertmanager === null ? null : await freePort();
    const alertmanagerUrl = alertmanagerPort === null ? null : `http://127.0.0.1:${alertmanagerPort}`;
    const specs = [
      prometheusServer({
        binary: prometheus,
        port,
        targets: run.services.map(({ name, internalUrl }) => ({ service: name, url: internalUrl })),
        ruleFiles: options.ruleFiles ?? [path.join(rulesDir(), '*.yaml')],
        intervalSeconds: options.intervalSeconds ?? intervalSeconds,
        dataDir: path.join(stateDir, 'prometheus'),
        logFile: path.join(logDir, 'prometheus.log'),
        env,
        brokerMetricsUrl: run.rabbitmq.metricsUrl,
        alertmanagerUrl: alertmanagerUrl ?? undefined,
      }),
      ...(alertmanager === null || alertmanagerPort === null
        ? []
        : [
            alertmanagerServer({
              binary: alertmanager,
              port: alertmanagerPort,
              notificationUrl: run.services.find(({ name }) => name === 'notification')!.internalUrl,
              secret: loadSecrets(stateDir).alerts,
              dataDir: path.join(stateDir, 'alertmanager'),
              logFile: path.join(logDir, 'alertmanager.log'),
              env,
            }),
          ]),
    ];
    const servers = specs.map((spec) => new SupervisedProcess(spec, noteTrouble(note)));
    const observer = new Observer(`http://127.0.0.1:${port}`, alertmanagerUrl, servers);
    try {
      await Promise.all(servers.map((server) => server.start()));
    } catch (error) {
      await observer.stop();
      throw error;
    }
    return observer;
  }

  async stop(): Promise<void> {
    await Promise.all(this.servers.map((server) => server.stop()));
  }
}
