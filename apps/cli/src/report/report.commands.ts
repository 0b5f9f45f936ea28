import { writeFileSync } from 'node:fs';
import { moneyText } from '@floodgate/contracts';
import { verdictEnding } from '../audit/audit.commands.js';
import { command, type Command } from '../command/command.js';
import { saleId } from '../command/options.js';
import { fileFailure } from '../failure.js';
import { taxPairs } from '../orders/tax-pairs.js';
import { pairs } from '../output/table.js';
import { reportPage, type ReportParts } from './report-page.js';
import { readBuyerAnswers } from './buyer-answers.js';

export const reportCommands: readonly Command[] = [
  command({
    name: 'report',
    about: 'how a sale went; with --out as a page for a browser, with plots',
    details: [
      'The page has the first 600 seconds, the time to sell out for each item, latencies, releases by reason, and the audit. The exit codes are those of `floodgate audit`.',
    ],
    role: 'auditor',
    parameters: [saleId],
    options: [
      { flags: '--out <file>', about: 'write an HTML page to this file, replacing it' },
      {
        flags: '--told <file>',
        about: 'what the buyers of a scenario were told (npm start -- --report FILE): adds refusals by reason',
      },
    ],
    // Writes the report. Its exit code is that of the audit, so that scripts notice a sale with errors.
    async run({ gateway, args: [id], options: { out, told } }) {
      const answers = told === undefined ? null : readBuyerAnswers(told, id);
      const input = { path: { id } };
      const [sale, figures, audit] = await Promise.all([
        gateway.call('getAdminSale', input),
        gateway.call('getSaleReport', input),
        gateway.call('auditSale', input),
      ]);
      const parts: ReportParts = { sale, report: figures, audit, answers };
      if (out !== undefined) write(out, reportPage(parts));
      const lines = out === undefined ? figureLines(parts) : [`${out} is written; the audit says ${audit.verdict}`];
      const value = { sale, report: figures, audit, told: answers ?? undefined, out };
      return { value, lines, ending: verdictEnding(audit.verdict) };
    },
  }),
];

const figureLines = ({ sale, report, audit, answers }: ReportParts): string[] =>
  pairs([
    ['sale', sale.id],
    ['title', sale.title],
    ['state', sale.state],
    ['taken', moneyText(report.amount)],
    ...(report.shipping ? [['of it for shipping', moneyText(report.shipping)] as const] : []),
    ...(report.refunded?.amount ? [['refunded in parts', moneyText(report.refunded)] as const] : []),
    ...taxPairs(report.tax, report.amount.currency),
    ['sold out', report.soldOutAt],
    ...Object.entries(answers?.refused ?? {}).map(([code, count]) => [`refused ${code}`, count] as const),
    ...Object.entries(report.funnel),
    ...Object.entries(report.percentiles),
    ['audit', audit.verdict],
  ]);

function write(file: string, text: string): void {
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw fileFailure(file, 'written', error);
  }
}
