import { expect, it } from '@jest/globals';
import { accept } from '@floodgate/contracts';
import { Operation, type OperationResult, type Call } from './operation.decorator.js';

it('a handler compiles only with the parameters and the body of its own operation', () => {
  class Handlers {
    @Operation('listSales')
    listSales({ query }: Call<'listSales'>): OperationResult<number> {
      // @ts-expect-error the operation has no such parameter
      return query.colour ?? accept(query.limit);
    }

    // @ts-expect-error this operation has no body, and no id in its path
    @Operation('getTime')
    getTime({ body }: Call<'rejectSale'>): OperationResult {
      return accept(body.reason);
    }
  }
  expect(Object.getOwnPropertyNames(Handlers.prototype)).toEqual(['constructor', 'listSales', 'getTime']);
});
