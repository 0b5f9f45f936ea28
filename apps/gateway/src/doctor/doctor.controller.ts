import { accept, type Refusal, type ResponseOf, type View } from '@floodgate/contracts';
import { Controller, Inject } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { HealthMonitor } from '../health/health-monitor.js';
import { JwtVerifier } from '../identity/jwt.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { isRefusal, Services } from '../services.js';
import { examineLogin } from './examine-login.js';
import { ProbeTickets } from './probe-tickets.js';
import { withVerdict } from './verdict-findings.js';

/** Collects the checks of `floodgate doctor` that only the services can make. */
@Controller()
export class DoctorController {
  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly services: Services,
    private readonly tickets: ProbeTickets,
    @Inject(JwtVerifier) private readonly tokens: JwtVerifier,
    private readonly health: HealthMonitor,
  ) {}

  @Operation('examineInstallation')
  async examineInstallation(): Promise<OperationResult<View.Schema<'Examination'>>> {
    const { config, services } = this;
    const logins = { buyersLogIn: config.MAIL_LOGIN_SECRET !== undefined, staffLogIn: config.STAFF_MAIL_LOGIN };
    const [promotion, seckill, order, fulfilment, notification, providers, login, verdict] = await Promise.all([
      services.request('examine-servers', {}),
      services.request('examine-beacon', {}),
      services.request('examine-witness', {}),
      services.request('examine-fulfilment', {}),
      services.request('examine-notifications', logins),
      services.request('name-providers', {}),
      examineLogin(config, this.tokens),
      this.health.settled(),
    ]);
    const responses = Object.entries({ promotion, seckill, order, fulfilment, notification });
    const skipped = responses.filter(([, response]) => isRefusal(response)).map(([name]) => name);
    const findings = responses.flatMap(([, response]) => (isRefusal(response) ? [] : response.findings));
    const payments = isRefusal(providers) ? [] : (providers.findings ?? []);
    return accept({
      findings: withVerdict([...findings, ...login, ...payments], skipped, verdict?.forOperators() ?? null),
      publicUrl: config.PUBLIC_URL ?? null,
      serviceUrls: { order: publicUrlOf(providers), notification: publicUrlOf(notification) },
      hasConsoleHost: config.CONSOLE_HOST !== undefined,
      merchantHost: config.MERCHANT_HOST ?? null,
      probeTicket: this.tickets.issue(Date.now()),
      senderDomain: isRefusal(notification) ? null : notification.senderDomain,
      providers: isRefusal(providers) ? null : providers.providers,
    });
  }

  @Operation('probeUpload', { raw: true })
  probeUpload({ request }: Call<'probeUpload'>): OperationResult {
    return accept({ bytes: Buffer.isBuffer(request.body) ? request.body.length : 0 });
  }
}

const publicUrlOf = (response: ResponseOf<'name-providers' | 'examine-notifications'> | Refusal): string | null =>
  isRefusal(response) ? null : (response.publicUrl ?? null);
