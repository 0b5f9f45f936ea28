import { memberHashes, personHashOf, personKey, type PersonRule } from '@floodgate/contracts';
import { bindPerson, isPerson, type Person, type Transaction } from '@floodgate/platform';

/** The person's hashes in all audiences, and in the ended logins. Earlier releases have stored a hash for each spelling. */
export async function withHashes(tx: Transaction, accountId: string): Promise<Person> {
  const sales = await tx.query<{ id: string; ridSecret: string; personRule: PersonRule; spellings: string[] }>(
    ...bindPerson(
      `SELECT id, rid_secret AS "ridSecret", person_rule AS "personRule",
         ARRAY(SELECT account FROM jsonb_array_elements_text(audience->'accounts') AS account WHERE ${isPerson('account')}) AS spellings
       FROM sale WHERE audience IS NOT NULL`,
      { accountId },
    ),
  );
  const hashes = sales.flatMap((sale) =>
    [accountId, personKey(accountId), ...sale.spellings]
      .flatMap((spelling) => memberHashes(sale, spelling))
      .map((hash) => ({ id: sale.id, hash })),
  );
  return {
    accountId,
    personHash: personHashOf(accountId),
    hashSaleIds: hashes.map(({ id }) => id),
    hashes: hashes.map(({ hash }) => String(hash)),
  };
}
