import { Controller } from '@nestjs/common';
import { accept, type Outcome, type UploadView } from '@floodgate/contracts';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { streamedBody, type StreamedBody } from '../../http/streamed-body.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { isRefusal, Services } from '../../services.js';
import { storeAll, type UploadedList } from '../uploads/upload.js';
import { Uploads } from '../uploads/uploads.js';
import { AccountList, EntryCodeList, type Added } from './audience-lists.js';

type AudienceCall = Call<'importAudience' | 'addAudienceCodes'>;

/** Adds accounts and entry codes to audiences, from large files or from short JSON lists. */
@Controller()
export class AudienceAdminController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly uploads: Uploads,
  ) {}

  @Operation('importAudience')
  async importAudience(call: Call<'importAudience'>): Promise<OperationResult<Added & { received: number }>> {
    const list = new AccountList(this.services, targetOf(call), call.query.column);
    const file = streamedBody(call.request);
    if (file) return this.upload(call, list, file);
    const stored = await storeAll(list, call.body.accounts);
    if (!stored.ok) return stored;
    const { received, added, duplicates } = stored.value;
    return accept({ received, added, duplicates });
  }

  @Operation('addAudienceCodes')
  async addAudienceCodes(call: Call<'addAudienceCodes'>): Promise<OperationResult<Added>> {
    const list = new EntryCodeList(this.services, targetOf(call), call.query.column);
    const file = streamedBody(call.request);
    if (file) return this.upload(call, list, file);
    const stored = await list.store({ items: call.body.codes.map(({ code, uses = 1 }) => ({ code, uses })) });
    return isRefusal(stored) ? stored : { ok: true, value: stored };
  }

  /**
   * Asks promotion first whether the caller may see the sale. Only storing lines checks that too, and a file may have
   * no valid lines.
   */
  private async upload<Item>(
    call: AudienceCall,
    list: UploadedList<Item>,
    file: StreamedBody,
  ): Promise<Outcome<UploadView>> {
    const sale = await this.services.request('get-sale', { ...targetOf(call), nowMs: this.clock.nowOrLocalMs() });
    return sale.ok ? this.uploads.run(list, file) : sale;
  }
}

const targetOf = ({ actor, path }: AudienceCall) => ({ actor, saleId: path.id });
