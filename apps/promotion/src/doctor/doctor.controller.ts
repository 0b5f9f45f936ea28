import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database, QueueInspector } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import { PreflightFacts } from '../sale/preflight/preflight-facts.js';
import { readDoctorReport, saveDoctorReport } from '../sale/preflight/doctor-report.store.js';
import { examineServers } from './examine-servers.js';
import { readPostgresVersion } from './postgres-version.store.js';

/** Checks the servers for `floodgate doctor`, and keeps its last report. */
@Controller()
export class DoctorController {
  constructor(
    private readonly database: Database,
    private readonly facts: PreflightFacts,
    private readonly inspector: QueueInspector,
    private readonly auditLog: AuditLogStore,
  ) {}

  @Answers('examine-servers')
  async examine(): Promise<ResponseOf<'examine-servers'>> {
    const [facts, postgres] = await Promise.all([this.facts.ofServers('person'), readPostgresVersion(this.database)]);
    return { findings: examineServers(facts, { postgres, broker: this.inspector.brokerVersion }) };
  }

  @Answers('saveDoctorReport')
  save({ actor, body: { findings } }: RequestOf<'saveDoctorReport'>): Promise<ResponseOf<'saveDoctorReport'>> {
    return this.database.transaction(async (tx) => {
      const report = await saveDoctorReport(tx, findings);
      const after = { result: report.result };
      await this.auditLog.add(tx, { accountId: actor.accountId, action: 'run-doctor', subject: 'installation', after });
      return accept(report);
    });
  }

  @Answers('getDoctorReport')
  async get(): Promise<ResponseOf<'getDoctorReport'>> {
    return accept({ report: await readDoctorReport(this.database) });
  }
}
