import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { allTerms, switches } from '@floodgate/contracts';
import { retention } from '@floodgate/platform';
import { joinDocument } from '../../apps/gateway/src/openapi/openapi.files.js';
import { commands } from '../../apps/cli/src/commands.js';
import { evidencePages } from '../../tools/bench/src/evidence/evidence-pages.js';
import { commandGroups } from '../../tools/commands/src/command-help.js';
import { dashboardJson } from '../../tools/local-platform/src/observe/dashboard-json.js';
import { dashboards } from '../../tools/local-platform/src/observe/dashboards.js';
import { faultMatrix, notCaused } from '../drills/faults/fault-matrix.js';
import { apiPage, type ApiDocument } from '../support/api-page.js';
import { cliPage } from '../support/cli-page.js';
import { commandsPage } from '../support/commands-page.js';
import { racePage, type RaceTables } from '../support/race-page.js';
import { reasonsPage, reasonsSchema } from '../support/reasons-page.js';
import { settingsPage } from '../support/settings-page.js';
import { changesPage, faultPage, retentionPage } from '../support/table-pages.js';
import { readSettings } from './settings.js';
import { files, root } from './source.js';

// Imported by a variable name, so that the compiler does not include the apps in this project.
const load = (name: string): Promise<any> => import(name);
const race: RaceTables = await load('../../apps/order/src/payment/race/payment-race.ts');
const contract = joinDocument() as ApiDocument;
const { neededEvents } = await load('../../libs/payment-providers/src/stripe/stripe.events.ts');

/** Pages that are generated from tables in the code. `npm run docs` runs this test with WRITE_PAGES to write them. */
const pages: Record<string, () => string> = {
  'docs/reference/payment-race.md': () => racePage(race),
  ...Object.fromEntries(
    Object.entries(dashboards).map(([name, dashboard]) => [
      `deploy/grafana/dashboards/${name}.json`,
      () => dashboardJson(name, dashboard),
    ]),
  ),
  ...Object.fromEntries(Object.entries(evidencePages(root)).map(([name, text]) => [name, () => text])),
  'docs/reference/api.md': () => apiPage(contract),
  'docs/reference/cli.md': () => cliPage(commands),
  'docs/reference/commands.md': () => commandsPage(commandGroups),
  'docs/reference/fault-matrix.md': () => faultPage(faultMatrix, notCaused),
  'docs/reference/reasons.md': reasonsPage,
  'apps/gateway/src/openapi/features/reasons.yaml': reasonsSchema,
  'docs/reference/retention.md': () => retentionPage(retention),
  'docs/reference/settings.md': () => settingsPage(readSettings(), switches),
  'docs/reference/sale-changes.md': () => changesPage(allTerms),
  'docs/build/payments.md': withStripeEvents,
};

/** Only the list of the webhook's events is generated. */
function withStripeEvents(): string {
  const [before, after] = files('docs/build/payments.md')[0]!.text.split(/(?<=Select these events:\n\n).*/);
  return `${before}${neededEvents.map((event: string) => `\`${event}\``).join(', ')}${after}`;
}

describe.each(Object.entries(pages))('%s', (name, render) => {
  it('is current (npm run docs)', () => {
    if (process.env['WRITE_PAGES'] === 'true') writeFileSync(path.join(root, name), render());
    expect(files(name).map((page) => page.text)).toEqual([render()]);
  });
});

it('the API reference has one heading for each operation, and no two headings with the same anchor', () => {
  const headings = [...apiPage(contract).matchAll(/^#+ (.+)$/gm)].map((match) => match[1]!);
  const ids = Object.values(contract.paths).flatMap((item) => Object.values(item).map((one) => one.operationId));
  expect(headings).toEqual(expect.arrayContaining(ids));
  expect(new Set(headings.map((heading) => heading.toLowerCase())).size).toBe(headings.length);
});

it('the page changes with its table', () => {
  const changed = {
    ...race,
    paymentRace: { ...race.paymentRace, PAID: { ...race.paymentRace['PAID'], captured: 'keep' } },
  };
  expect(racePage(changed)).not.toBe(racePage(race));
});
