/// The numbers of events. They are part of the format: numbers may be added, never changed.
#pragma once

#include <cstdint>

namespace baolian::contracts {

enum class EventKind : std::uint16_t {
  proposed = 10,
  voted = 11,
  proposal_closed = 12,
  epoch_fixed = 13,
  member_changed = 14,
  pseudonym_keys_changed = 15,

  consent_given = 101,
  consents_confirmed = 102,
  consent_revoked = 103,
  person_key_registered = 104,

  record_registered = 201,
  record_read = 202,
  granted = 203,
  denied = 204,
  released = 205,
  received = 206,
  list_queried = 207,
  deposited = 208,
  accesses_reported = 209,
  record_exported = 210,
  record_erased = 211,
  erasure_answered = 212,

  product_registered = 301,
  product_reported = 302,
  enrolled = 311,
  policies_ended = 312,
  balances_set = 315,
  premiums_answered = 316,
  catalog_published = 321,

  reported = 401,
  filed = 402,
  not_filed = 403,
  opened = 404,
  claims_withdrawn = 405,
  claim_decided = 406,
  claim_supplemented = 407,
  claim_paid = 408,
  claim_withdrawn = 409,
  review_requested = 410,
  claim_explained = 411,
  late_countersigned = 412,
  reporter_asked = 413,
  delivery_missed = 414,
  decision_challenged = 415,
  decision_voided = 416,
  regulator_countersigned = 417,
  discharge_amended = 418,
  invoices_doubled = 419,
  encounter_amended = 420,
  claim_reopened = 421,
  account_settled = 501,

  flag_raised = 901,
  alarms_raised = 902,
  reports_missed = 903,
  accounts_overdue = 904,
};

}  // namespace baolian::contracts
