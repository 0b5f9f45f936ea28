import { parse, stringify } from 'yaml';
import { files } from '../../architecture/source.js';

/** The parts of Alertmanager's own format that deploy/alertmanager uses. */
interface Route {
  receiver?: string;
  matchers?: string[];
  group_by?: string[];
  group_wait?: string;
  group_interval?: string;
  repeat_interval?: string;
  routes?: Route[];
}
interface AlertmanagerFile {
  route: Route & { routes: Route[] };
  inhibit_rules: { source_matchers: string[]; target_matchers: string[]; equal?: string[] }[];
  receivers: { name: string; slack_configs?: { title: string; text: string; footer: string }[] }[];
}

/**
 * The routes of deploy/alertmanager as two AlertmanagerConfigs: one to the notification service, and one straight to the chat. The
 * operator ignores a whole AlertmanagerConfig if one of its Secrets is missing, so neither may depend on the other's Secret. The
 * chart's template fills in the webhook's address and the Secrets.
 */
export function chartRoutes(): string {
  const file = parse(files('deploy/alertmanager/alertmanager.yaml')[0]!.text) as AlertmanagerFile;
  const { route } = file;
  const { title, text, footer } = file.receivers.find(({ name }) => name === 'chat')!.slack_configs![0]!;
  const toPlatform = {
    route: routeOf({ ...route, routes: route.routes.filter((one) => !isDirect(one)) }, 'notification'),
    inhibitRules: file.inhibit_rules.map((rule) => ({
      sourceMatch: rule.source_matchers.map(matcherOf),
      targetMatch: rule.target_matchers.map(matcherOf),
      equal: rule.equal,
    })),
    receivers: [
      {
        name: 'notification',
        webhookConfigs: [{ sendResolved: true, httpConfig: { authorization: { type: 'Bearer' } } }],
      },
    ],
  };
  const toChat = {
    route: {
      receiver: 'none',
      groupBy: route.group_by,
      routes: route.routes.filter(isDirect).map((one) => routeOf(one, 'chat')),
    },
    receivers: [
      { name: 'none' },
      { name: 'chat', slackConfigs: [{ apiURL: { key: 'URL' }, sendResolved: true, title, text, footer }] },
    ],
  };
  const documents = Object.entries({ floodgate: toPlatform, 'floodgate-chat': toChat }).map(([name, spec]) =>
    stringify(
      { apiVersion: 'monitoring.coreos.com/v1alpha1', kind: 'AlertmanagerConfig', metadata: { name }, spec },
      { lineWidth: 0 },
    ),
  );
  return `# Generated from deploy/alertmanager by npm run docs.\n${documents.join('---\n')}`;
}

const isDirect = ({ receiver }: Route): boolean => receiver === 'chat';

const routeOf = (route: Route, receiver: string): object => ({
  matchers: route.matchers?.map(matcherOf),
  receiver,
  groupBy: route.group_by,
  groupWait: route.group_wait,
  groupInterval: route.group_interval,
  repeatInterval: route.repeat_interval,
  routes: route.routes?.map((one) => routeOf(one, receiver)),
});

function matcherOf(text: string): object {
  const [, name, matchType, value] = /^(\w+) (=~?) "(.+)"$/.exec(text)!;
  return { name, value, matchType };
}
