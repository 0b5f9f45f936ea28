// Loaded only for a check.
export { checkRaffleResult } from '@floodgate/client';
export { checkTimeStamp, isSigned, sha256 } from '@floodgate/client/cryptography';
