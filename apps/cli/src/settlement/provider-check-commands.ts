import type { View } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { realProviders } from './settlement-commands.js';

export const providerCheckCommands: readonly Command[] = [
  command({
    name: 'payments list',
    about: 'list the payment providers, and whether each is in test or live mode',
    operation: 'listConfiguredProviders',
    async run({ gateway }) {
      const value = await gateway.call('listConfiguredProviders', {});
      return { value, lines: value.items.map(({ provider, mode }) => `${provider.padEnd(12)} ${mode}`) };
    },
  }),
  command({
    name: 'payments check',
    about: "test a payment provider's credentials without moving money; exit 1 if a check fails",
    operation: 'checkPaymentProvider',
    parameters: [{ name: 'provider', about: 'the payment provider', choices: [...realProviders, 'sandbox'] }],
    async run({ gateway, args: [provider] }) {
      const check = await gateway.call('checkPaymentProvider', { path: { provider } });
      return {
        value: check,
        lines: [
          // No table, because it would cut the texts that say what to do.
          ...check.findings.map((finding) => `${finding.result.padEnd(8)} ${finding.check}: ${finding.text}`),
          `${check.provider} ${verdicts[check.result]}`,
        ],
        ending: check.result === 'failed' ? 'refused' : 'done',
      };
    },
  }),
];

const verdicts: Record<View.ProviderCheckView['result'], string> = {
  ok: 'passed the check',
  warning: 'passed the check, with warnings',
  failed: 'failed the check: fix the problem and run this command again',
};
