import type { Key, RequestToSign } from './key';

export const authorization = (key: Key, request: RequestToSign) => key.authorization(request);
