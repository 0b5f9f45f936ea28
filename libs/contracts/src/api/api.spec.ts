import { describe, expect, it } from '@jest/globals';
import { requestOf } from './api.js';

describe('the request of an operation', () => {
  it('encodes the parameters of the path', () => {
    expect(requestOf('setInventory', { path: { skuId: 'a/b ?#%' } })).toEqual({
      method: 'PUT',
      url: '/v1/admin/inventory/a%2Fb%20%3F%23%25',
    });
  });

  it('encodes the query, and leaves out what is undefined', () => {
    const { url } = requestOf('listSoldOrders', { query: { search: 'a&b+c', cursor: undefined, total: false } });
    expect(url).toBe('/v1/admin/orders?search=a%26b%2Bc&total=false');
  });

  it('joins a list by commas', () => {
    const { url } = requestOf('getSale', { path: { saleId: 's' }, query: { itemIds: ['a', 'b'] } });
    expect(url).toBe('/v1/sales/s?itemIds=a,b');
  });

  it('does not compile with a missing or unknown parameter', () => {
    // @ts-expect-error the path is missing
    requestOf('getAdminSale', {});
    // @ts-expect-error the list has no such filter
    requestOf('listSoldOrders', { query: { colour: 'red' } });
    expect(requestOf('getMe', {}).url).toBe('/v1/me');
  });
});
