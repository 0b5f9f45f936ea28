import { requestQueues } from '@floodgate/contracts';
import { z } from 'zod';
import { secretPair } from './secrets.js';

const services = [...new Set(requestQueues.map((queue) => queue.split('.')[0]!))];
/** The platform sells without the others. */
const needed = ['promotion', 'seckill', 'order'];

/** The settings of the HTTP fallback, which the services use while the broker is away. */
export const fallbackConfig = {
  /**
   * The internal listeners of the services, for the HTTP fallback while the broker is away:
   * `promotion=http://promotion:9464,seckill=…,order=…,fulfilment=…,notification=…`. The last two may be left out. An
   * address may lead to any instance of its service. Without this setting, there is no fallback. Compose and Kubernetes
   * set it, and so does `npm run up` if the broker has a password.
   */
  FALLBACK_URLS: z
    .string()
    .transform((text, context) => {
      const urls: Record<string, string> = {};
      const error = (message: string): void => context.addIssue({ code: 'custom', message });
      for (const entry of text.split(/[\s,;]+/).filter(Boolean)) {
        const [, service = '', url = ''] = /^([a-z]+)=(http:\/\/[^/?#@]+)\/?$/.exec(entry) ?? [];
        if (!URL.canParse(url)) error('must have entries such as order=http://order:9464, with commas between');
        else if (!services.includes(service)) error(`${service} is not one of ${services.join(', ')}`);
        else if (service in urls) error(`names ${service} twice`);
        else urls[service] = url;
      }
      const missing = needed.filter((service) => !(service in urls));
      if (missing.length > 0 && context.issues.length === 0) error(`has no address of ${missing.join(', ')}`);
      return urls;
    })
    .optional(),
  /**
   * Encrypts the calls of the HTTP fallback. Set it if the services have different passwords at the broker, also while
   * you change that password. Two during a rotation.
   * @default the password in `AMQP_URL`
   */
  FALLBACK_SECRET: secretPair.optional(),
};
