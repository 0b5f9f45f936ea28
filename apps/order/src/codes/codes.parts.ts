import { CodeOwnerStore } from './code-owner.store.js';
import { CodeReader } from './code-reader.js';
import { CodePolicy } from './import/code-policy.js';
import { CodePoolStore } from './import/code-pool.store.js';
import { ImportCodes } from './import/import-codes.js';
import { ClaimCodes } from './issue/claim-codes.js';
import { CodeClaimStore } from './issue/code-claim.store.js';
import { CodeDispenser } from './issue/code-dispenser.js';
import { CodeIssuer } from './issue/code-issuer.js';
import { CodeStores, IssueCodes } from './issue/issue-codes.js';
import { MissingCodesStore } from './issue/missing-codes.store.js';
import { ManageCodes, OrderCodes } from './manage-codes.js';
import { AddCodes } from './merchant/add-codes.js';
import { MerchantCodeStore } from './merchant/merchant-code.store.js';
import { OldCodeStore } from './merchant/old-code.store.js';
import { CodeSearch } from './search/code-search.js';
import { CodeRedeemer } from './till/code-redeemer.js';
import { CodeFinder } from './till/code-finder.js';
import { RedeemAtTillController } from './till/redeem-at-till.controller.js';
import { UnsoldCodeStore } from './unsold/unsold-code.store.js';
import { CodeTarget, UnsoldCodes } from './unsold/unsold-codes.js';
import { VoucherItems } from './voucher-items.js';

/**
 * Redemption codes: imported, issued to paid orders, redeemed, replaced. For imports and moves, the gateway has asked
 * promotion whether the sale belongs to the merchant, because this service does not have drafts.
 */
export const codeParts = {
  controllers: [ImportCodes, CodePolicy, UnsoldCodes, ManageCodes, RedeemAtTillController],
  providers: [
    AddCodes,
    ClaimCodes,
    CodeClaimStore,
    CodeOwnerStore,
    CodePoolStore,
    CodeReader,
    MerchantCodeStore,
    OldCodeStore,
    MissingCodesStore,
    VoucherItems,
    CodeDispenser,
    CodeFinder,
    CodeRedeemer,
    CodeSearch,
    CodeIssuer,
    CodeStores,
    CodeTarget,
    IssueCodes,
    OrderCodes,
    UnsoldCodeStore,
  ],
};
