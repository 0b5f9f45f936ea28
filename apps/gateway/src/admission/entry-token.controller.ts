import { Controller } from '@nestjs/common';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { IssueEntryToken } from './issue-entry-token.js';

@Controller()
export class EntryTokenController {
  constructor(private readonly entryTokens: IssueEntryToken) {}

  @Operation('createEntryToken')
  createEntryToken(call: Call<'createEntryToken'>): Promise<OperationResult> {
    return this.entryTokens.issue(call);
  }
}
