// What the pages use of the second verifier. verifier.d.mts has the types.
export { isAnswer, verifyAnswer } from '../../../tests/verifier/answer.mjs';
export {
  chainIdOf,
  checkCertificate,
  checkHeader,
  checkHistory,
  followTrail,
  quorum,
  readGenesis,
} from '../../../tests/verifier/chain.mjs';
export { canonicalFile } from '../../../tests/verifier/codec.mjs';
export { headerHash } from '../../../tests/verifier/crypto.mjs';
export { makeFacts, readEvidence, verifyEvidence } from '../../../tests/verifier/evidence.mjs';
export { parseJson } from '../../../tests/verifier/json.mjs';
export { checkOpened, readOpened } from '../../../tests/verifier/opened.mjs';
export { ExecCertificate, Header, TrailLink } from '../../../tests/verifier/schemas.mjs';
export { membersOf } from '../../../tests/verifier/signers.mjs';
export { fill, lookedUp, quotedUnlessPlain } from '../../../tests/verifier/speak.mjs';
export { homesOfSigners, makeLimits, makeWords } from '../../../tests/verifier/words.mjs';
