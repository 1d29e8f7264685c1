// Types of tests/verifier, as far as the pages read its values. docs/spec/formats.md defines them.
export type Language = 'zh' | 'en';
export type Texts = Record<Language, string>;
export type Sentence = Texts & { text: number };

export interface Fact {
  name: string;
  value: string;
  label: 'enforced' | 'agreed' | 'stated' | 'recomputed';
  by: string;
}
export interface FactGroup {
  facts: Fact[];
}
export interface Epoch {
  protocol_version: number;
  consensus_kind: string;
  validators: string[];
}
export interface Member {
  id: string;
  signing_key: string;
  roles: string[];
}
export interface Genesis {
  name: string;
  currency: string;
  minor_digits: number;
  epoch: Epoch;
  institutions: { id: string; name: string; members: Member[] }[];
}
export interface Header {
  chain_id: string;
  epoch: bigint;
  height: bigint;
  timestamp: bigint;
}
export interface Certificate {
  signatures: unknown[];
}
export interface TrailLink {
  next: Epoch;
}
export interface Evidence {
  texts: number;
  chain_id: string;
  header: Header;
  question: { log?: { kind: string } };
  names?: { institutions: { id: string; name: string }[] } | null;
  person?: { number: { number: string } | null } | null;
}
/** What a verification has read. Only a successful one has all members. */
export interface State {
  evidence: Evidence;
  genesis: Genesis;
  chainId: string;
  record: Epoch;
  signers: number;
  facts: FactGroup[];
}
export interface OpenedDecision {
  /** 2: it replaces the claim's earlier payout. */
  version: number;
  number: number;
  billed: bigint;
  payable: bigint;
  reasons: { code: number }[];
  lines: { liability: number; invoice: number; eligible: bigint; by_tiers: bigint; paid: bigint }[];
  /** The file has texts that nothing proves, as release 0.4 wrote them. */
  hasTexts: boolean;
}
export interface Verification {
  ok: boolean;
  checks: { name: string; problem: string | null; internal?: boolean }[];
  state: State;
  opened?: OpenedDecision[];
  sealed?: number[];
}
interface OpenedClaim {
  evidence: Uint8Array;
}
export interface Format<T> {
  fromJson(node: unknown, where: string): T;
}

export const Header: Format<Header>;
export const ExecCertificate: Format<Certificate>;
export const TrailLink: Format<TrailLink>;

export function parseJson(text: string): unknown;
export function headerHash(header: Header): string;
export function readGenesis(bytes: Uint8Array): Genesis;
export function chainIdOf(genesis: Genesis): string;
export function quorum(epoch: Epoch): number;
export function followTrail(genesis: Genesis, chain: string, trail: TrailLink[]): Epoch;
export function checkHeader(header: Header, chain: string, epoch: Epoch): void;
export function checkCertificate(certificate: Certificate, header: Header, chain: string, epoch: Epoch): void;
export function checkHistory(proof: { header: Header; certified_header: Header; history: string[] }, chain: string): void;
export function readEvidence(bytes: Uint8Array): { type: Format<Evidence>; evidence: Evidence };
export function canonicalFile<T>(type: Format<T>, value: T): Uint8Array;
export function verifyEvidence(evidence: Uint8Array, genesis: Uint8Array): Verification;
export function readOpened(text: string): OpenedClaim | null;
export function checkOpened(claim: OpenedClaim, result: Verification): Verification;
type Known = { institution: string; member: Member } | undefined;
export function membersOf(state: State): { ofKey(key: string): Known; ofId(institution: string | undefined, id: string): Known };
export function makeFacts(state: State): FactGroup[];
export function makeWords(state: State): Sentence[];
export function makeLimits(state: State): Sentence[];
export function homesOfSigners(state: State): { known: number; institutions: number };
export function lookedUp(row: string, otherwise: string, texts: number): Texts;
export function fill(texts: number, template: number, language: Language, values: Record<string, string>): string;
export function quotedUnlessPlain(text: string): string;
export interface AnswerFile {
  statement: { visits: number; summary: Texts[]; rows: Texts[]; gaps: Texts[] };
  person: { number: string } | null;
}
export function isAnswer(text: string): boolean;
export function verifyAnswer(
  text: string,
  genesis: Uint8Array,
): Pick<Verification, 'checks'> & { parts: Verification[] } & ({ ok: false } | { ok: true; file: AnswerFile; authority: string });
