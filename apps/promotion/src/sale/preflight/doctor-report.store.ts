import { worstResult, type Finding, type View } from '@floodgate/contracts';
import { isoTime, type Database, type Transaction } from '@floodgate/platform';

export type DoctorReport = View.Schema<'DoctorReport'>;

interface Row {
  findings: Finding[];
  checkedAtMs: number;
}

const columns = 'findings, (extract(epoch FROM checked_at) * 1000)::float8 AS "checkedAtMs"';

/** Null if the doctor has never run. */
export async function readDoctorReport(database: Database): Promise<DoctorReport | null> {
  const [row] = await database.query<Row>(`SELECT ${columns} FROM doctor_report`);
  return row ? reportOf(row) : null;
}

export async function saveDoctorReport(tx: Transaction, findings: readonly Finding[]): Promise<DoctorReport> {
  const [row] = await tx.query<Row>(
    `INSERT INTO doctor_report (findings, checked_at) VALUES ($1, date_trunc('milliseconds', clock_timestamp()))
     ON CONFLICT (one) DO UPDATE SET findings = excluded.findings, checked_at = excluded.checked_at RETURNING ${columns}`,
    [JSON.stringify(findings)],
  );
  return reportOf(row!);
}

const reportOf = ({ findings, checkedAtMs }: Row): DoctorReport => ({
  result: worstResult(findings),
  checkedAt: isoTime(checkedAtMs),
  findings,
});
