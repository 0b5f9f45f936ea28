// Loaded only for a check.
export { checkTimeStamp, isSigned, sha256 } from '@floodgate/client/cryptography';
