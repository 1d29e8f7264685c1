#include "contracts/operations.h"
#include "node/interfaces/systems/answer_shape.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node {
namespace {

/// A comment names the function that writes the object.
constexpr const char* kSharedObjects[] = {
    "Error={code message what_to_do request_id fingerprint? task?:Task faults?:[{code text text_zh "
    "invoice:int|null "
    "item:int|null}]}",
    "Readiness={ready:bool reason message what_to_do}",
    // write_fields()
    "Written={request_id tx_id height:int leaf:int block_time_ms:int certified_ms:int status code "
    "repeated?:bool}",
    // to_sign()
    "ToSign={kind:int content institution cosignatures:[text]}",
    // write_fields() or for_employee()
    "WrittenOrToSign={...Written? request_id to_sign?:ToSign nonce? due_ms?:int "
    "other_consents?:int}",
    // note_state()
    "EnrolmentLine={policy state reason?}",
    // payout_change_json(), without payable_fen
    "PayoutChange={difference_fen:int kept_fen:int benefit_fen:int bill_version:int "
    "payee:'person'|'hospital' granted_fen?:int set_off_fen?:int cause? year_overpayment_fen?:int}",
    // decision_json()
    "Amounts={billed_fen:int payable_fen:int ...PayoutChange withheld reasons:[{code detail:int}]}",
    // bill_doubts_json()
    "Doubt={code text_zh text_en}",
    // payout_json()
    "Payout={outcome ruling:Ruling|null payable_fen:int ...PayoutChange paid_before_fen:int "
    "lines:[PayoutLine] "
    "shares:[{bearer amount_fen:int}] item_liabilities:[int]}",
    // signatures_json()
    "Signatures={content_hash signed_by:[text] signer_names:[text] signed_ms:int|null}",
    // add_deciders()
    "Deciders={decided_ms:int adjusters:[text]}",
    "Check={what holds:bool}",
    // payment_json()
    "Payment={claim decision:int payee? currency state attempts:int reason reference "
    "ordered_ms:int order? account?:'bank'|'test_bank' task? "
    "next_attempt_ms:int cancelled_by?:int returned_fen?:int "
    "amount_fen?:int may_be_paid?:bool may_be_paid_outside?:bool "
    "held?:'bill_corrected'|'money_kept'|'payee_dead'|'payee_changed'|'unreadable'|"
    "'paused'|'overpayment'|'possible_death'|'payee_minor'|'task'|'returned'|'no_bank'}",
    // access_json(); the height is null in an entry of the staff log
    "Access={time_ms:int height:int|null leaf:int outcome reader reader_name member:text|null "
    "member_name? roles:[Role] read_by:'person'|'program' purpose:Purpose basis basis_id:text|null "
    "signed_by record version:int custodian? custodian_name? asked_by? asked_by_roles?:[Role] "
    "asked_by_not_in_evidence?:bool registration?:'none'|'not_checked' "
    "for_unnamed_person?:bool letter_for_name? grant? delivered_ms?:int code? why? cause? "
    "corrected?:'to_other_person'|'from_other_person' opened?:'letter'|'decision' "
    "home? home_name?}",
    // erasure_entries_json(); a phone gets neither record nor member
    "ErasureEntry={time_ms:int height:int leaf:int step:'erased'|'destroyed'|'kept' institution "
    "institution_name class record? member? kept_until?}",
    // add_window()
    "Period={from_ms:int to_ms:int|null}",
    // recorded_json()
    "Recorded={request_id height:int leaf:int time_ms:int repeated?:bool}",
    // log_json()
    "ChainList={kind id count:int}",
    // ReportedLists::add_to()
    "ReportedRow={time_ms:int before_ms:int reader reader_name code:text|null member:text|null "
    "member_name? "
    "roles:[Role] read_by:'person'|'program' kind:AccessKind count:int pseudonym system report:int "
    "height:int leaf:int corrected?:'to_other_person'|'in_part'}",
    // key_rows(); the height is null if this node lacks the block
    "KeyChange={time_ms:int height:int|null leaf:int change:'registered'|'removed' key:text|null "
    "institution institution_name audience_name member? member_name?}",
    // left_out_row()
    "LeftOut={what institution:text|null institution_name:text|null standing? from_ms?:int "
    "to_ms?:int records?:[text]}",
    // add_gaps() and its callers
    "Coverage={...Period lists:[ChainList] left_out:[LeftOut] unreadable:int missing:int "
    "more_from_ms:int|null}",
    // Inquiry::add_to()
    "AskedQuestion={time_ms:int institution institution_name member? member_name? roles:[text] "
    "topic height:int|null leaf:int}",
    // with_signed_answer()
    "AnswerFile={id format signature person:{number salt}|null parts:[text] statement:{version:int "
    "person visits:int parts:[{query proves}] summary:[{en zh}] rows:[{en zh}] gaps:[{en zh}]}}",
    // ask_about_person(), add_coverage()
    "PersonQuestion={...Coverage question recorded:Recorded statement?:{id canonical} "
    "statements?:[{id canonical}] lists_elsewhere:[text] not_in_evidence:int "
    "bills_without_claim?:int other_refusals?:[{height:int leaf:int}] questions?:[AskedQuestion] "
    "institutions?:{asked:int answered:int} signed?:AnswerFile signed_denials?:AnswerFile}",
    // log_page_json()
    "LogEntry={index:int time_ms:int height:int leaf:int operation outcome institution_name "
    "claim?:text|null}",
    "LogPage={...ChainList first_index_here:int entries:[LogEntry] left_out:[{what}] "
    "next:int|null}",
    // claim_facts()
    "AuditedClaim={claim record bill_version:int papers:[text] state:ClaimState policy "
    "insurer_name reporter_name "
    "filed_ms:int currency lists:[ChainList]}",
    // opened_escrow_json(), opening_json()
    "OpenedEscrow={...Amounts engine:int rule_set:int checks:[Check] not_run:[text] holds:bool "
    "lines:[{liability:int invoice:int eligible_fen:int expense_before_fen:int "
    "expense_after_fen:int by_tiers_fen:int paid_fen:int}] ruling?:{verdict reason "
    "item_classes?:[{item:int class}] refused_items?:[{item:int reason}] expenses?:[{liability:int "
    "amount_fen:int}]} pre_existing?:bool opening?:{decision salt}}",
};

}  // namespace

Shape shared_shapes() {
  Shape out{"shared shapes", ""};
  const auto define = [&out](const std::string& type) { out.members += " shared:" + type; };
  for (const char* object : kSharedObjects) define(object);
  define(api::shape_of<v1::ShownTask>());
  define("Role=" + api::shape_of<Role>());
  define("Purpose=" + api::shape_of<contracts::Purpose>());
  define("RecordClass=" + api::shape_of<contracts::RecordClass>());
  define("ClaimState=" + api::shape_of<contracts::ClaimPhase>());
  return out;
}

}  // namespace baolian::node
