import type { Migration } from '@floodgate/platform';

const columnsSql = `
ALTER TABLE audit_log ADD COLUMN source_id text UNIQUE, ADD COLUMN hash text;
COMMENT ON COLUMN audit_log.source_id IS 'the act as another service names it: taken once, however often it is told';
`;

// Only one transaction at a time adds entries: it holds the lock until its end, so an entry always follows a committed entry. This is fast
// enough, because operators rarely act. The id is also assigned under the lock, so ids have the order of the chain.
const chainSql = `
CREATE FUNCTION audit_log_hash(previous text, entry audit_log) RETURNS text LANGUAGE sql STABLE AS $$
  SELECT encode(sha256(convert_to(jsonb_build_array(
    previous, entry.id, extract(epoch FROM entry.at)::text, entry.account_id, entry.action, entry.subject, entry.reason, entry.before, entry.after, entry.source_id
  )::text, 'UTF8')), 'hex')
$$;
CREATE FUNCTION chain_audit_log() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtextextended('audit log of ' || current_schema(), 0));
  NEW.id := nextval(pg_get_serial_sequence('audit_log', 'id'));
  NEW.hash := audit_log_hash((SELECT hash FROM audit_log ORDER BY id DESC LIMIT 1), NEW);
  RETURN NEW;
END $$;
DO $$
DECLARE entry audit_log; previous text;
BEGIN
  ALTER TABLE audit_log DISABLE TRIGGER audit_log_append_only;
  FOR entry IN SELECT * FROM audit_log ORDER BY id LOOP
    previous := audit_log_hash(previous, entry);
    UPDATE audit_log SET hash = previous WHERE id = entry.id;
  END LOOP;
  ALTER TABLE audit_log ENABLE TRIGGER audit_log_append_only;
END $$;
ALTER TABLE audit_log ALTER COLUMN hash SET NOT NULL;
CREATE TRIGGER audit_log_chain BEFORE INSERT ON audit_log FOR EACH ROW EXECUTE FUNCTION chain_audit_log();
`;

/**
 * The audit log stores each entry of another service once. Each entry has a hash of itself and of the previous entry. The hashes reveal
 * changes by the table's owner, who can disable the trigger that refuses changes.
 */
export const auditLog: Migration = {
  name: 'AuditLog1765000008001',
  sql: [columnsSql, chainSql, 'REVOKE UPDATE, DELETE, TRUNCATE ON audit_log FROM PUBLIC, CURRENT_USER'],
};
