import { findingsOf, type AlertDelivery, type ResponseOf, type RequestOf, type Finding } from '@floodgate/contracts';
import { Answers, configToken } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { AlertDeliveryStore } from '../alerts/alert-delivery.store.js';
import type { Config } from '../config.js';
import { examineMail } from './examine-mail.js';

const { ok, failed } = findingsOf('alerts');
export const alertFindings: Record<AlertDelivery, Finding> = {
  works: ok('Alertmanager is connected, and a channel is subscribed to alerts.'),
  'no-channel': failed('No channel is subscribed to alerts.', 'Add one with `floodgate channels add`.'),
  'channels-fail': failed(
    'The last delivery failed on every alert channel.',
    'Run `floodgate channels list` to see why. Fix the channel, then run `floodgate channels test NAME`.',
  ),
  'no-watchdog': failed(
    'Nothing is arriving from Alertmanager.',
    'Connect Prometheus and Alertmanager, with the same ALERTS_SECRET: see docs/runbooks/alerting.md#alerts-reach-no-channel.',
  ),
};

/** Answers `floodgate doctor` whether mails and alerts can leave. */
@Controller()
export class DoctorController {
  constructor(
    @Inject(configToken) private readonly config: Partial<Config>,
    private readonly alertDelivery: AlertDeliveryStore,
  ) {}

  @Answers('examine-notifications')
  async examine(logins: RequestOf<'examine-notifications'>): Promise<ResponseOf<'examine-notifications'>> {
    const mail = await examineMail(this.config, logins);
    return {
      findings: [...mail, alertFindings[await this.alertDelivery.read()]],
      senderDomain: this.config.MAIL_FROM?.address.split('@').at(-1) ?? null,
      publicUrl: this.config.PUBLIC_URL,
    };
  }
}
