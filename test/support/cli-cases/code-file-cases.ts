import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { expectStatus, type Api } from '../api.js';
import type { CliOptions, CliRun } from '../cli.js';

interface Stage {
  api: Api;
  /** A folder for files. */
  dir: string;
  /** Runs a command, and checks its exit code. */
  ended: (exit: number, args: string, options?: CliOptions) => Promise<CliRun>;
}

/** Test cases of the commands that import, generate and show the codes of a voucher. */
export const codeFileCases = (stage: () => Stage): Record<string, () => Promise<void>> => ({
  'codes import': async () => {
    const { id, asMerchant } = await voucherDraft(stage());
    const file = path.join(stage().dir, `${id}.csv`);
    writeFileSync(file, `Code;Name\r\n${id}-a;x\r\n4.00638E+12;y\r\n`);
    const { out } = await stage().ended(1, `codes import ${id} ${id}-1 ${file}`, asMerchant);
    expect(out).toMatch(
      /^ignored columns: Name\nline 3: the code is a number that a spreadsheet has changed.*\n2 received: 1 added, 0 duplicates, 1 invalid/,
    );
    expect((await stage().ended(1, `codes import ${id} ${id}-1 ${file} --json`, asMerchant)).json()).toMatchObject({
      duplicates: 1,
      errors: [{ line: 3 }],
    });
    await stage().ended(2, `codes import ${id} ${id}-1 ${file}.gone`, asMerchant);
  },
  'codes generate': async () => {
    const { id, asMerchant } = await voucherDraft(stage());
    const file = path.join(stage().dir, `${id}.csv`);
    const generate = `codes generate ${id} ${id}-1 ${file}`;
    expect((await stage().ended(0, generate, asMerchant)).out).toContain('2 received: 2 added');
    const written = readFileSync(file, 'utf8');
    expect(written).toMatch(/^code\r\n(?:\w{4}-\w{4}-\w{4}\r\n){2}$/);
    expect((await stage().ended(2, `${generate}.2`, asMerchant)).err).toContain('has enough codes');
    await stage().ended(2, `${generate} --count 1`, asMerchant);
    expect(readFileSync(file, 'utf8')).toBe(written);
  },
  'codes status': async () => {
    const { id, asMerchant } = await voucherDraft(stage());
    expect((await stage().ended(0, `codes status ${id} ${id}-1`, asMerchant)).out).toMatch(/^free +0$/m);
    expect((await stage().ended(1, `codes status ${id} ${id}-1`, { roles: ['operator'] })).err).toContain('FORBIDDEN');
  },
  'codes on-refund': async () => {
    const { id, asMerchant } = await voucherDraft(stage());
    expect((await stage().ended(0, `codes on-refund ${id} ${id}-1 return`, asMerchant)).out).toMatch(
      /^on a refund +return$/m,
    );
    expect((await stage().ended(1, `codes on-refund ${id} ${id}-1 keep`, asMerchant)).err).toContain('/onRefund');
  },
});

/** Creates a draft with a voucher. `asMerchant` has the token of its merchant. */
async function voucherDraft({ api }: Stage): Promise<{ id: string; asMerchant: CliOptions }> {
  const draft = await api.admin('merchant', 'POST', '/sales', api.saleInput([{ kind: 'voucher', quota: 2 }]));
  return { id: expectStatus(201, draft).id, asMerchant: { env: { FLOODGATE_TOKEN: api.as('m-test', 'merchant') } } };
}
