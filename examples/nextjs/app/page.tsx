import { getSale } from '@floodgate/client';
import { Drop } from './drop';
import { client, saleId } from './floodgate';

export const revalidate = 60;

export default async function Page() {
  const sale = await getSale(client, saleId);
  return <Drop initialSale={sale.ok ? sale.value : null} />;
}
