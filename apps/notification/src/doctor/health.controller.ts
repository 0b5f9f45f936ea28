import type { NotificationReading } from '@floodgate/contracts';
import { Answers, configToken, DatabaseHealth, measured, SharedReading } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { orderEmails } from '../channels/mail-metrics.js';
import type { Config } from '../config.js';
import { EmailHealth } from '../delivery/email-health.js';

/** Reports this instance's measurements for the gateway's health verdict. */
@Controller()
export class HealthController {
  private readonly reading = new SharedReading<NotificationReading>();

  constructor(
    @Inject(configToken) private readonly config: Partial<Config>,
    private readonly health: DatabaseHealth,
    private readonly emails: EmailHealth,
  ) {}

  @Answers('read-notification-health')
  read(): Promise<NotificationReading> {
    return this.reading.get(async () => {
      const [common, email, emailsPerSecond] = await Promise.all([
        this.health.read({ email: ['buyer_message'], login: ['login_code'] }),
        measured(this.emails.read()),
        this.emails.sentPerSecond(),
      ]);
      const attempts = orderEmails.read();
      return { ...common, email, emailsPerSecond, attempts, runbookLink: this.config.RUNBOOK_LINK ?? null };
    });
  }
}
