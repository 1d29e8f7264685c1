/// The types of the table-driven targets, in the order of their first bytes. Corpora depend on the
/// order: new types go to the end.
#pragma once

#include "consensus/batch.h"
#include "consensus/engine.h"
#include "consensus/pbft/messages.h"
#include "consensus/pbft/records.h"
#include "consensus/raft/messages.h"
#include "fuzz/type_table.h"
#include "ledger/chain/index_format.h"
#include "ledger/chain/index_rows.h"
#include "ledger/chain/operation_index.h"
#include "ledger/evidence/evidence_file.h"
#include "ledger/files/archive.h"
#include "ledger/genesis.h"
#include "ledger/header.h"
#include "ledger/transaction.h"
#include "net/hello.h"
#include "node/audit/person/inquiry_messages.h"
#include "node/claims/access/revoked_forms.h"
#include "node/claims/accounts/account_messages.h"
#include "node/claims/common/claim_messages.h"
#include "node/claims/common/counter_messages.h"
#include "node/insurance/deaths/death_messages.h"
#include "node/insurance/policies/death_records.h"
#include "node/insurance/products/pre_existing_query.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/correspondence/letter_messages.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/correspondence/wrong_person_debt.h"
#include "node/persons/pseudonyms/evaluation.h"
#include "node/persons/pseudonyms/key_parts.h"
#include "node/records/access/consent_matcher.h"
#include "node/records/reports/misreported_rows.h"
#include "node/runtime/mesh/escrow_messages.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/submit/transaction_messages.h"
#include "replica/log/wal.h"
#include "replica/pool_messages.h"
#include "replica/snapshot_messages.h"

namespace baolian::fuzz {

using ConsensusMessages =
    TypeTable<consensus::Envelope, consensus::pbft::PrePrepare, crypto::Vote, crypto::ExecVote,
              consensus::pbft::Suspect, consensus::pbft::ViewChange, consensus::pbft::NewView,
              consensus::StatusBody, consensus::Fetch, consensus::Reply, consensus::Batch,
              consensus::SyncBlock, consensus::pbft::NewViewProposals, crypto::VoteCertificate,
              crypto::ExecCertificate, crypto::EpochRecord, consensus::raft::RequestVote,
              consensus::raft::VoteReply, consensus::raft::AppendEntries,
              consensus::raft::AppendReply, consensus::raft::TimeoutNow>;

using LogRecords =
    TypeTable<consensus::pbft::PpAccept, consensus::pbft::Prepared, consensus::pbft::Committed,
              consensus::ExecSent, consensus::ExecCert, consensus::pbft::ViewEnter,
              consensus::pbft::ViewChangeSent, consensus::Snapshot, consensus::EpochStart,
              node::BootRecord, consensus::SyncBlock, consensus::Equivocation, consensus::Stopped,
              consensus::raft::TermRecord, consensus::raft::Entry>;

using NodeMessages = TypeTable<
    net::SignedHello, node::PushTransactions, node::FetchTransactions, node::ReplyTransactions,
    node::DeliveryPart, node::AttestRequest, node::AttestReply, node::CountersignRequest,
    node::CountersignReply, node::BalanceRequest, node::BalanceReply, node::ContentRequest,
    node::ContentReply, node::SnapshotOffer, node::SnapshotQuery, node::FetchChunk, node::ChunkPart,
    node::SignedTransactions, node::TransactionOutcomes, node::LetterRequest, node::LetterReply,
    node::LetterQuestion, node::LetterAnswer, node::EscrowRequest, node::EscrowReply,
    node::OpeningsRequest, node::OpeningsReply, node::EvaluateRequest, node::EvaluateReply,
    node::KeyPartRequest, node::KeyPartReply, node::SamePersonRequest, node::SamePersonReply,
    node::EvaluatedForms, node::SignedByPerson, node::AccountRequest, node::AccountReply,
    node::AccountDetails, node::PreviewRequest, node::PreviewReply, node::PreviewQuestion,
    node::PreviewQuestion3, node::PreviewAnswer, node::ReasonsRequest, node::ReasonsReply,
    node::ReasonsQuestion, node::ReasonsAnswer, node::SettlementRequest, node::SettlementReply,
    node::SettlementQuestion, node::SettlementAnswer, node::PreExistingRequest,
    node::PreExistingReply, node::HistoryAnswer, node::PersonListRequest, node::PersonListReply,
    node::PersonAnswerRequest, node::PersonAnswerReply, node::NameOfBill, node::NamedPatient,
    node::DeathsQuestion, node::DeathsAnswer, node::DeathsPage, node::AskedPayees,
    node::DeathReports, node::ReportedDeaths, node::MisreportedRequest, node::MisreportedReply,
    node::FormQuestion, node::FormAnswer, node::DeathFileQuestion, node::DeathFileAnswer,
    node::DebtQuestion, node::DebtAnswer>;

using LedgerObjects =
    TypeTable<ledger::Transaction, ledger::Header, ledger::Genesis, ledger::Evidence,
              ledger::Receipt, ledger::OperationRow, ledger::IndexMark, ledger::ArchiveHead,
              ledger::ArchivedFrame, ledger::ArchiveCertificate, ledger::LogRun, ledger::LeafPage,
              ledger::OperationPage>;

}  // namespace baolian::fuzz
