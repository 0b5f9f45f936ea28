import { listedHostProblem, settingList } from '@floodgate/platform';

/** An internal server that one merchant's webhooks may call. */
export interface InternalHost {
  merchantId: string;
  /** As `URL.origin` writes it. */
  origin: string;
}

/** The settings that tell where Floodgate's own servers listen. */
interface OwnServers {
  WEBHOOK_INTERNAL_HOSTS?: readonly InternalHost[] | undefined;
  INTERNAL_PORT?: number;
  DATABASE_URL?: string;
  AMQP_URL?: string;
  FALLBACK_URLS?: Readonly<Record<string, string>> | undefined;
}

/** Postgres, PgBouncer, RabbitMQ with its management API, Redis, and the services' internal listeners. */
const usualPorts = [5432, 6432, 5671, 5672, 15671, 15672, 6379, 6380, 9464];
/** Without a domain, these names lead to our own services in Compose and Kubernetes. */
const serviceNames = ['gateway', 'promotion', 'seckill', 'order', 'fulfilment', 'notification', 'sandbox-payment'];

export const internalHosts = settingList.transform((entries, context) =>
  entries.flatMap((entry): InternalHost[] => {
    const [, merchantId, origin = ''] = /^(.+)=(https?:\/\/[^/?#@=*]+)\/?$/.exec(entry) ?? [];
    const url = URL.parse(origin);
    const problem = url
      ? listedHostProblem(url)
      : 'must have entries such as acme=http://orders.corp.example:8080, without a path';
    if (problem !== null) context.addIssue({ code: 'custom', message: problem });
    return merchantId && url ? [{ merchantId, origin: url.origin }] : [];
  }),
);

/**
 * The gateway's name in Compose and Kubernetes, where each service is called by its own name. It listens on ports that a shop may use
 * too, so only its addresses identify it. Elsewhere there is none, because `gateway` could be one of the company's own hosts.
 */
export const gatewayNames = ({ FALLBACK_URLS }: OwnServers): string[] =>
  URL.parse(FALLBACK_URLS?.['order'] ?? '')?.hostname === 'order' ? ['gateway'] : [];

/**
 * The listed hosts that are our own. A server can have many names and addresses, so its port is refused on every host.
 * Settings that have problems of their own may be missing.
 */
export function ownServerProblems(config: OwnServers): string[] {
  const { WEBHOOK_INTERNAL_HOSTS: listed, INTERNAL_PORT, DATABASE_URL, AMQP_URL, FALLBACK_URLS } = config;
  if (!Array.isArray(listed)) return [];
  const own = [DATABASE_URL, AMQP_URL, ...Object.values(FALLBACK_URLS ?? {})].flatMap(
    (url) => URL.parse(url ?? '') ?? [],
  );
  const ports = [...usualPorts, INTERNAL_PORT, ...own.map(({ port }) => port)].filter(Boolean).map(String);
  return listed.flatMap(({ origin }: InternalHost) => {
    const { hostname, port } = new URL(origin);
    const isOwn = ports.includes(port) || serviceNames.includes(hostname) || own.some((url) => url.origin === origin);
    return isOwn ? [`${origin} has the name or port of one of Floodgate's own services`] : [];
  });
}
