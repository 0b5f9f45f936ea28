import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { Database } from '@floodgate/platform';
import { startService, type RunningService } from '@floodgate/platform/testing';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';

import { AppModule } from '../../apps/promotion/src/app.module.js';
import { root } from '../architecture/source.js';

const name = 'reservations.enabled';
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

// Docker only reports its calls, and runs the commands for the Postgres container here, where psql reports its SQL.
const programs = {
  docker: `case "$*" in
    'compose exec -T postgres '*) shift 4; POSTGRES_PASSWORD_FILE=/dev/null exec "$@" ;;
    'compose up '*) shift 6; echo "step: up \${*:-all}" ;;
    *' backup load') echo 'step: load' ;;
  esac`,
  psql: `for sql; do :; done; echo 'step: sql'; echo "<sql>$sql</sql>"; exit $PSQL_STATUS`,
  id: 'echo 0',
};

/** Restores a backup without any scripts, so nothing can depend on the release that made it. */
function restore({ psqlStatus = 0 } = {}): { status: number | null; steps: string[]; sql: string } {
  const cwd = mkdtempSync(path.join(tmpdir(), 'floodgate-restore-'));
  try {
    for (const [program, text] of Object.entries(programs))
      writeFileSync(path.join(cwd, program), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    writeFileSync(path.join(cwd, 'floodgate-server'), read('deploy/server/floodgate-server'));
    const script = `touch .env database.dump
      sha256sum database.dump > database.sha256
      tar -cf backup.tar .env database.*
      sh floodgate-server restore backup.tar --yes`;
    const env = { PATH: `${cwd}:${process.env['PATH']}`, PSQL_STATUS: String(psqlStatus) };
    const { status, stdout } = spawnSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8' });
    return { status, steps: stdout.match(/(?<=^step: ).*/gm) ?? [], sql: /<sql>(.*)<\/sql>/s.exec(stdout)?.[1] ?? '' };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

describe('floodgate-server restore', () => {
  it('turns selling off before any service starts', () => {
    expect(restore()).toMatchObject({
      status: 0,
      steps: ['up postgres', 'load', 'sql', 'up gateway promotion', 'up all'],
    });
  });

  it('starts no service if it cannot turn selling off', () => {
    expect(restore({ psqlStatus: 1 })).toMatchObject({ status: 1, steps: ['up postgres', 'load', 'sql'] });
  });

  it('runs the same SQL as the manual procedure', () => {
    const [, sql] = /```sql(.*?)```/s.exec(read('docs/runbooks/procedures/restore-postgres.md'))!;
    expect(oneLine(sql!)).toBe(`${oneLine(restore().sql)};`);
  });
});

describe("the restore's SQL", () => {
  let service: RunningService;
  const query = (sql: string) => service.app.get(Database).query(sql);
  const switches = () => service.client.request('read-switches', {});
  const set = (of: string, value: boolean) =>
    service.client.request('set-switch', { actor: { accountId: 'ann', roles: ['operator'] }, name: of, value });

  beforeAll(async () => {
    service = await startService((urls) => AppModule.with(urls));
  });
  beforeEach(async () => {
    await query('DELETE FROM switch');
  });
  afterAll(() => service.stop());

  it('changes only this switch, until an operator turns it on again', async () => {
    await set(name, false);
    await set(name, true);
    await set('line.calling', false);
    const before = await switches();
    await query(restore().sql);
    const after = await switches();
    expect(after.values).toEqual({ [name]: false, 'line.calling': false });
    expect(after.version).toBeGreaterThan(before.version);
    expect(await set(name, false)).toMatchObject({ value: { changedBy: 'restore' } });
    expect(await set(name, true)).toMatchObject({ value: { value: true } });
  });

  it('works on a backup without switches, and overrules a gateway that remembers a later state', async () => {
    const known = { version: Math.floor(Date.now() / 1_000) - 60, values: { [name]: true } };
    await query(restore().sql);
    expect((await service.client.request('read-switches', { known })).values).toEqual({ [name]: false });
  });
});
