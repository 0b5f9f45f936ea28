import { Batcher, Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

interface Nonce {
  partner: string;
  nonce: string;
  /** The call that may be repeated with this nonce. */
  retriedCall: string | null;
}

const textOf = ({ partner, nonce }: Pick<Nonce, 'partner' | 'nonce'>): string => `${partner}/${nonce}`;

/** Remembers signed requests until their signatures are too old. Otherwise a recorded request could fetch the codes again. */
@Injectable()
export class NonceStore {
  private readonly user = new Batcher<Nonce, boolean>((all) => this.useAll(all), {
    sizeMax: 512,
    batchesInFlightMax: 1,
    paceMs: () => 10,
  });

  constructor(private readonly database: Database) {}

  /** False: the nonce was used before, and not with the same `retriedCall`. */
  use(partner: string, nonce: string, retriedCall: string | null = null): Promise<boolean> {
    return this.user.request({ partner, nonce, retriedCall });
  }

  private async useAll(all: readonly Nonce[]): Promise<boolean[]> {
    // If a nonce is twice in the batch, the first one counts.
    const firsts = new Map(all.toReversed().map((one) => [textOf(one), one]));
    const rows = await this.database.query<Pick<Nonce, 'partner' | 'nonce'>>({
      name: 'partner-nonce-use',
      text: `INSERT INTO partner_nonce AS t (partner, nonce, retried_call)
        SELECT * FROM json_to_recordset($1) AS n (partner text, nonce text, "retriedCall" text) ORDER BY 1, 2
        ON CONFLICT (partner, nonce) DO UPDATE SET used_at = t.used_at WHERE t.retried_call = excluded.retried_call
        RETURNING partner, nonce`,
      values: [JSON.stringify([...firsts.values()])],
    });
    const accepted = new Set(rows.map(textOf));
    return all.map((one) => {
      const first = firsts.get(textOf(one))!;
      const isRetry = one.retriedCall !== null && one.retriedCall === first.retriedCall;
      return accepted.has(textOf(one)) && (one === first || isRetry);
    });
  }
}
