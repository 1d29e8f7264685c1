// What files of version 2 have beside: names of institutions that joined after the genesis, and whose list it is.
// Version 4 adds members and questions.

import { decode, encode, hexToBytes } from './codec.mjs';
import { headerHash, isValidSignature, merkleLeaf, digest, signedBytes } from './crypto.mjs';
import { inclusionRoot, stateRoot } from './merkle.mjs';
import { checkOperation } from './proofs.mjs';
import { InstitutionState, MemberRow, PersonLink } from './schemas.mjs';
import { demand } from './refuse.mjs';

const OBJECT_PERSON_STATEMENT = 16;
const SUBJECT_LOGS = ['reads_of_subject', 'denials_of_subject', 'consents_of_subject'];
const CONTROL = /[\u0000-\u001f\u007f]/;

function checkInHistory({ header, history }, { certified, chainId }) {
  if (headerHash(header) === headerHash(certified)) {
    demand(history.length === 0, 'a history proof without need');
  } else {
    demand(header.chain_id === chainId, 'a further header is of another chain');
    const root = inclusionRoot(merkleLeaf(hexToBytes(headerHash(header))), header.height, certified.height, history);
    demand(root === certified.history_root, 'a further header is not in the history of the certified header');
  }
}

export function checkBlocks(s) {
  let above = -1n;
  for (const block of s.evidence.blocks) {
    const { header } = block;
    demand(header.height > above, 'the blocks are out of order');
    above = header.height;
    checkInHistory(block, s);
    for (const { row, state } of block.members) {
      const key = Buffer.from('member/').toString('hex') + row.member.signing_key;
      demand(stateRoot(key, encode(MemberRow, row).toString('hex'), state) === header.state_root, 'a member is not in the state');
    }
    for (const question of block.questions) checkOperation(header, question.leaf, question);
  }
}

export function checkNames(s) {
  const { genesis, evidence: { names } } = s;
  const { header, institutions } = names;
  checkInHistory(names, s);
  let above = '';
  for (const { id, name, value, state } of institutions) {
    demand(id > above, 'names are out of order');
    demand(genesis.institutions.every((one) => one.id !== id), 'a name of an institution that the genesis has');
    const key = Buffer.concat([Buffer.from('institution/'), hexToBytes(id)]).toString('hex');
    demand(stateRoot(key, value, state) === header.state_root, 'an institution is not in the state');
    demand(decode(InstitutionState, hexToBytes(value)).name === name, 'an institution has another name in the state');
    above = id;
  }
}

// The member of a bureau behind a key: {institution, member}, or undefined.
export function signerOf(genesis, key) {
  return genesis.institutions.flatMap((institution) => institution.members.map((member) => ({ institution, member })))
    .find(({ member }) => member.signing_key === key);
}

export function checkPerson({ kind, question, genesis, chainId, evidence: { person } }) {
  const { link, signature, number } = person;
  demand(kind === 'log_window' && SUBJECT_LOGS.includes(question.log.kind), 'a statement on a person about another list');
  const id = digest('sublog', hexToBytes(link.audience), hexToBytes(link.pseudonym));
  demand(id === question.log.id, 'the statement is about another person than the list');
  const signer = signerOf(genesis, link.signer);
  const may = signer !== undefined && signer.institution.kinds.includes('medical_insurance')
    && signer.member.roles.some((role) => role === 'attestor' || role === 'gateway')
    && signer.member.valid_from <= link.made_at && link.made_at < signer.member.valid_to;
  demand(may, 'the statement is not signed by a member of a bureau who may make it');
  const message = signedBytes(OBJECT_PERSON_STATEMENT, chainId, 0n, encode(PersonLink, link));
  demand(isValidSignature(link.signer, message, signature), 'the signature of the statement is not valid');
  if (number === null) return;
  demand(!CONTROL.test(number.number), 'the number has control characters');
  const commitment = digest('subject', hexToBytes(number.salt), Buffer.from(number.number, 'utf8'));
  demand(commitment === link.person, 'the number is not the one that was signed');
}
