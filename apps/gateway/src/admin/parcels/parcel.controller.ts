import { accept, type UploadView } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { streamedBody } from '../../http/streamed-body.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { Services } from '../../services.js';
import { storeAll } from '../uploads/upload.js';
import { Uploads } from '../uploads/uploads.js';
import { ParcelList, type ParcelInput, type ParcelRow } from './parcel-list.js';

/** `rows`: only if they are wanted. */
type ParcelsView = UploadView & { rows?: ParcelRow[] };

/** Merchants pack and ship many orders at once: selected ones, or those in a courier's file. */
@Controller()
export class ParcelController {
  constructor(
    private readonly services: Services,
    private readonly uploads: Uploads,
  ) {}

  @Operation('moveParcels')
  async moveParcels({
    actor,
    query: options,
    body,
    request,
  }: Call<'moveParcels'>): Promise<OperationResult<ParcelsView>> {
    const file = streamedBody(request);
    const list = new ParcelList(this.services, actor, options);
    const withCarrier = (parcel: ParcelInput) => ({ carrier: options.carrier, ...parcel });
    const moved = file ? await this.uploads.run(list, file) : await storeAll(list, body.parcels.map(withCarrier));
    if (!moved.ok) return moved;
    return accept({ ...moved.value, ...(options.rows && { rows: list.rows }) });
  }
}
