import { expect } from '@jest/globals';
import { FakeRobot, TcpProxy } from '@floodgate/platform/testing';
import { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import type { AppEnv } from '../../../tools/local-platform/src/supervisor/test-platform.js';
import { envOf, exampleWith, named, type Manifest } from '../../deploy/manifests.js';
import { Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { TestInfra } from '../../support/infra.js';
import { PrometheusClient } from '../../support/monitoring/prometheus.client.js';
import { startPlatform, type OwnPlatform } from '../../support/platform.js';
import { provideShellTools } from '../on-call/terminal.js';
import { ClusterMonitoring } from './cluster-monitoring.js';

/** The promise of docs/understand/evidence.md#what-has-and-hasnt-been-tested. */
export const promised = { timeoutMs: 120_000 };
export const runbooks = 'https://git.example.com/floodgate/blob/main/docs/runbooks';

/** A platform with the monitoring of the chart's production example, a chat and an email server. Tests can cut off its servers. */
export class WatchedPlatform {
  platform!: OwnPlatform;
  api!: Api;
  monitoring!: ClusterMonitoring;
  prometheus!: PrometheusClient;
  chat!: FakeRobot;
  mail!: MailServer;
  broker!: TcpProxy;
  postgres!: TcpProxy;

  async start(): Promise<void> {
    this.chat = await FakeRobot.start('slack');
    this.mail = await MailServer.start();
    const manifests = exampleWith('production', {}, '--namespace', 'floodgate');
    const keys = { ALERTS_SECRET: atob(named(manifests, 'Secret/floodgate-keys').data.ALERTS_SECRET) };
    const secrets = { 'floodgate-keys': keys, 'floodgate-chat': { URL: this.chat.url } };
    this.platform = await startPlatform({
      privateServers: ['rabbitmq'],
      brokerPages: true,
      mailbox: true,
      serviceEnv: (urls) => this.environment(urls, manifests, keys.ALERTS_SECRET),
    });
    this.api = new Api(this.platform.run);
    await provideShellTools(this.platform.logDir);
    this.monitoring = new ClusterMonitoring(manifests, secrets, this.platform);
    await this.monitoring.start();
    this.prometheus = new PrometheusClient(this.monitoring.prometheusUrl);
  }

  async stop(): Promise<void> {
    await this.monitoring?.stop();
    await this.platform?.stop();
    await Promise.all([this.broker?.stop(), this.postgres?.stop(), this.chat?.stop(), this.mail?.stop()]);
  }

  /** The alerts that began, in the order in which the chat got them. */
  heard(): string[] {
    const titles = this.chatLines().matchAll(/^FIRING (?:page|warn|ticket): (\w+)/gm);
    return [...titles].map((match) => match[1]!);
  }

  /** Waits until the chat has these lines, one after the other. */
  untilHeard(lines: readonly string[], patience: { timeoutMs: number } = promised): Promise<void> {
    return eventually(() => expect(this.chatLines()).toContain(lines.join('\n')), patience);
  }

  /** Waits until all services answer, and no alert of an earlier fault is left. */
  untilHealthy(): Promise<void> {
    return eventually(async () => {
      expect(await this.prometheus.query('up{job="floodgate"} == 1')).toHaveLength(this.platform.run.services.length);
      expect(await this.prometheus.query('ALERTS{alertstate="firing", alertname!="Watchdog"}')).toEqual([]);
    }, promised);
  }

  /** The chat's text, without the bullets and indentation of messages that were combined. */
  private chatLines(): string {
    return this.chat.texts.join('\n').replaceAll(/^[- ] /gm, '');
  }

  private async environment(urls: TestInfra, manifests: Manifest[], alertsSecret: string): Promise<AppEnv> {
    this.broker = new TcpProxy(new URL(urls.amqpUrl));
    this.postgres = new TcpProxy(new URL(urls.databaseUrl));
    const broker = { AMQP_URL: await this.broker.start() };
    const both = { ...broker, DATABASE_URL: await this.postgres.start() };
    const { RUNBOOK_LINK = '' } = envOf(named(manifests, 'Deployment/notification').spec.template.spec.containers[0]);
    const notification = {
      ...both,
      ALERTS_SECRET: alertsSecret,
      RUNBOOK_LINK,
      SMTP_URL: this.mail.url,
      SMTP_CONNECTIONS: '20',
    };
    return { gateway: broker, seckill: broker, promotion: both, order: both, fulfilment: both, notification };
  }
}
