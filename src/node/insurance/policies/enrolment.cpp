#include "node/insurance/policies/enrolment.h"

#include <algorithm>
#include <map>

#include "claims/cover_years.h"
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "contracts/policies/policies.h"
#include "core/clock.h"
#include "core/normalized_text.h"
#include "crypto/base64.h"
#include "formats/fhir/persons/identity_documents.h"
#include "formats/input/lists/family_number.h"
#include "formats/input/sheet.h"
#include "formats/input/table.h"
#include "node/claims/common/co_insurers.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/claims/insurer/cases/payout_checks.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/years/families.h"
#include "node/insurance/policies/policy_consents.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/chosen_pseudonyms.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/consents/enrolment_answer.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node::api {
namespace {

using contracts::PremiumSource;
using input::LineCode;
using input::LineNote;

void add_refusal(EnrolmentRequest& request, std::size_t place, const LineNote& note) {
  request.refused.push_back({place, std::string(input::code_name(note.code)), note.reason()});
}

/// Reads the lines of one enrolment. Without "refuse_lines" it leaves to the chain what the chain
/// checks, and its errors are the chain's.
class EnrolLineReader {
 public:
  EnrolLineReader(const Services& services, std::string holder, bool is_list,
                  EnrolledProduct product)
      : services_(services),
        product_(std::move(product)),
        terms_(product_.terms.value_or(input::EnrolmentTerms())),
        holder_(std::move(holder)),
        is_list_(is_list),
        today_(civil_today(services)) {}

  struct Read {
    contracts::EnrolLine line{};
    EnrolmentRequest::Line own{};
    std::string reference{};
    LineNote note{};  ///< why it is refused
  };
  /// An error has set `out.note` too.
  Result<void> read(const v1::EnrolLineInput& item, Read& out) const {
    EnrolledPolicy& row = out.own.row;
    out.note = {LineCode::wrong_number};
    if (!item.person) return bad_body("'person' must be an object with 'value'");
    TRY(row.person, v1::number_of(services_, *item.person));
    out.note = {LineCode::wrong_day};
    TRY(out.line.from_day, v1::day_of(item.from, "from"));
    TRY(out.line.to_day, v1::day_of(item.to, "to"));
    out.note = {LineCode::wrong_birth};
    TRY(const std::optional<std::int32_t> birth, read_birth(item, row.person));
    out.note = {LineCode::unreadable};
    TRY(out.own.code, read_one_time_code(item.code.value_or("")));
    TRY(out.reference, form_reference(item.form));
    row.holder = holder_;
    row.county = input::printable(item.county);
    if (row.county.size() > EnrolledPolicy::kTextBytesMax) {
      return bad_body("'county' may have 128 bytes at most");
    }
    out.note = {LineCode::wrong_guardian};
    const bool is_child = input::is_under_18(birth, today_) || is_minor({row.person, {}}, {});
    if (!is_list_ || is_child) TRY(take_guardian(item, out));
    out.note = {LineCode::wrong_family};
    TRY(take_family(item, out));
    out.note = {LineCode::wrong_source};
    TRY(out.line.premium_source, read_source(item));
    out.note = {LineCode::wrong_payer};
    TRY(row.payer, read_payer(item, out.line.premium_source, row.person));
    const std::optional<int> age = input::age_on(birth, out.line.from_day);
    if (age) row.age = static_cast<std::uint8_t>(std::clamp(*age, 0, UINT8_MAX));
    out.note = check_terms(item.premium_class.value_or(""), age, out.line);
    if (out.note.code == LineCode::unknown_class && !product_.has_classes && !is_list_) {
      return bad_body("'class' must be adult or minor");
    }
    return ok();
  }

 private:
  Result<std::optional<std::int32_t>> read_birth(const v1::EnrolLineInput& item,
                                                 const std::string& person) const {
    TRY(const auto number, read_person_number(person, services_.genesis.person_id_systems));
    const std::optional<std::int32_t> own = input::birth_day(number);
    if (!item.birth) return own;
    const auto day = input::read_day(*item.birth);
    const bool fits = day && own.value_or(*day) == *day &&
                      (own || !is_minor(number, {}) || input::is_under_18(*day, today_));
    if (fits) return std::optional(*day);
    return bad_body("'birth' must be a date such as 1980-11-22 that fits the number");
  }

  Result<void> take_guardian(const v1::EnrolLineInput& item, Read& out) const {
    TRY(const auto guardian,
        read_guardian(services_, item.guardian.value_or(""), out.own.row.person));
    if (!guardian) return ok();
    out.own.row.guardian = *guardian;
    out.reference = guardian_reference(*guardian, out.reference);
    if (out.reference.size() <= ConsentForm::kReferenceBytesMax) return ok();
    return bad_body("'form' is too long beside the number of a guardian");
  }

  /// An employer's list can name families for another product.
  Result<void> take_family(const v1::EnrolLineInput& item, Read& out) const {
    TRY(const std::string number, input::family_number(item.family));
    if (number.empty()) return ok();
    if (product_.has_families) {
      out.own.family = family_key(services_, product_.id, out.line.to_day, number);
      out.own.family_number = family_key(services_, product_.id, kAnyLastDay, number);
    } else if (!is_list_) {
      return bad_body("the product has no family deductible; leave out the family number");
    }
    return ok();
  }

  Result<PremiumSource> read_source(const v1::EnrolLineInput& item) const {
    const bool holder_pays = !holder_.empty() && terms_.allows(PremiumSource::policyholder);
    return one_of<PremiumSource>(
        item.premium_source.value_or(holder_pays ? "policyholder" : "cash"), "premium_source");
  }

  Result<std::string> read_payer(const v1::EnrolLineInput& item, PremiumSource source,
                                 const std::string& person) const {
    const bool is_own = source == PremiumSource::own_account;
    if (!item.payer) {
      if (source != PremiumSource::lineal_account) return is_own ? person : std::string();
      return bad_body("a relative's account needs that person's number in 'payer'");
    }
    auto payer = read_person_number(*item.payer, services_.genesis.person_id_systems);
    if (!payer) return bad_body("'payer': " + payer.error().context);
    if (contracts::is_account(source) && is_own == (payer->number == person)) return payer->number;
    return bad_body("'payer' does not fit 'premium_source'");
  }

  LineNote check_terms(std::string named, std::optional<int> age,
                       contracts::EnrolLine& line) const {
    if (!is_list_ && !product_.has_classes) {  // such a class changes neither premium nor payout
      if (named.empty()) named = "adult";
      age.reset();
    }
    LineNote note;
    const contracts::ProductClass* const chosen = terms_.choose_class(named, age, note);
    if (chosen == nullptr) return note;
    line.premium_class = chosen->id;
    note = terms_.check_source(line.premium_source, *chosen);
    if (!is_list_) return note.code == LineCode::no_premium ? note : LineNote();
    if (note) return note;
    note = terms_.check_days(line.from_day, line.to_day);
    if (note) return note;
    if (line.from_day > today_ + PersonScope::kDaysUntilCover) return {LineCode::outside_product};
    const bool is_short = line.to_day - line.from_day + 1 < days_min_;
    return {is_short ? LineCode::wrong_cover : LineCode::none};
  }

  const Services& services_;
  const EnrolledProduct product_;
  const input::EnrolmentTerms terms_;
  const std::string holder_;
  const bool is_list_;
  const std::uint32_t today_;
  const std::uint64_t days_min_ =
      contracts::parameter(services_.chain.epoch_at(services_.chain.height().next()),
                           contracts::ParameterId::cover_days_min);
};

Subjects subjects_of_line(const Services& services, const EnrolmentRequest& request,
                          std::size_t i) {
  const auto& forms = request.forms.forms;
  Subjects out;
  // A policy under an added number is meant to have the days of the old one.
  if (i < forms.size() && !request.is_repetition)
    out = subjects_of_insured(services, forms[i].form.person);
  const contracts::SubjectId& own = request.content.lines[i].subject;
  if (std::ranges::count(out, own) == 0) out.push_back(own);
  return out;
}

/// What the policies of a line's person, under the pseudonyms of all years, mean for the line.
struct EarlierPolicies {
  std::optional<PolicyId> until_the_end{};  ///< of this product; it lasts as long as the line
  std::optional<PolicyId> renewed{};        ///< the last one of this product
  std::uint32_t year_ends = 0;  ///< agreed last day of the year that the line continues; 0 = none
  bool overlaps = false;
  bool has_ended = false;
  bool has_died = false;
  std::size_t running = 0;  ///< of all products, under the line's pseudonym
};

/// Whether the line is for the year of a policy that ended early, and could have its terms.
bool is_of_ended_year(const Services& services, const contracts::PolicyState& policy,
                      const contracts::EnrolLine& line) {
  if (!may_be_of_ended_year(policy, line.from_day)) return false;
  const auto product =
      contracts::find_product(services.state(), policy.product, policy.product_version);
  return product && line.from_day <= product->to_day;
}

EarlierPolicies earlier_policies(const Services& services, const EnrolmentRequest& request,
                                 std::size_t i) {
  const ledger::StateReader& state = services.state();
  const contracts::EnrolLine& line = request.content.lines[i];
  const std::uint32_t today = civil_today(services);
  const std::uint32_t since =
      std::min(today, line.from_day - std::min(line.from_day, contracts::kCoverDaysMax));
  const std::uint64_t shortest =
      contracts::parameter(services.chain.epoch_at(services.chain.height().next()),
                           contracts::ParameterId::cover_days_min);
  EarlierPolicies out;
  std::uint32_t renewed_from = 0;
  out.has_died = i < request.lines.size() && has_died(services, request.lines[i].row.person);
  for (const contracts::SubjectId& subject : subjects_of_line(services, request, i)) {
    for (const auto& row : state.scan(contracts::keys::subject_policies(subject),
                                      contracts::keys::subject_policies_from(subject, since),
                                      contracts::kPoliciesScannedMax)) {
      const auto id = contracts::keys::last_id<PolicyId>(row.key);
      const auto policy = contracts::find_policy(state, id);
      if (!policy) continue;
      if (subject == line.subject && contracts::takes_place(*policy, today, shortest))
        ++out.running;
      if (policy->product != request.content.product || policy->from_day > line.to_day) continue;
      out.has_ended = out.has_ended || is_of_ended_year(services, *policy, line);
      if (policy->from_day >= renewed_from) {
        renewed_from = policy->from_day;
        out.renewed = id;
      }
      if (policy->holds_its_days() && policy->to_day < line.from_day) {
        const std::uint32_t agreed = claims::cover_period(state, id, *policy).agreed_last_day;
        if (line.from_day <= agreed) out.year_ends = std::max(out.year_ends, agreed);
      }
      if (!policy->holds_its_days() || policy->to_day < line.from_day) continue;
      out.overlaps = true;
      if (policy->to_day >= line.to_day) out.until_the_end = id;
    }
  }
  return out;
}

/// A mark that the node made itself is about the sums of one year, and stays with that year.
Result<std::optional<StaffNote>> mark_of_renewed(const Services& services,
                                                 const EarlierPolicies& earlier) {
  if (!earlier.renewed) return std::optional<StaffNote>();
  TRY(std::optional<StaffNote> note, services.store.get(kHeldPolicies, *earlier.renewed));
  if (note && note->by == services.vault_member && earlier.year_ends == 0) note.reset();
  return note;
}

/// Why a line cannot continue the policy year in which it begins.
LineNote check_continued_year(const EarlierPolicies& earlier, const EnrolmentRequest& request,
                              std::size_t i) {
  if (earlier.year_ends == 0) return {};
  const std::string detail = "the year ends on " + contracts::civil_date_text(earlier.year_ends);
  if (request.is_new_policy_year) return {LineCode::year_continues, detail};
  if (request.content.lines[i].to_day <= earlier.year_ends) return {};
  return {LineCode::after_policy_year, detail};
}

/// The age decides who is paid, and a passport's number does not give it.
Result<void> keep_age_of_year(const Services& services, const EarlierPolicies& earlier,
                              EnrolledPolicy& row) {
  if (row.age || earlier.year_ends == 0 || !earlier.renewed) return ok();
  TRY(const auto before, services.store.get(kEnrolledPolicies, *earlier.renewed));
  if (before) row.age = before->age;
  return ok();
}

/// Relatives with another last day would silently get a deductible of their own.
/// `first`: the family that each number has in the earlier lines of the request.
Result<LineNote> check_last_day(const Services& services, const EnrolmentRequest::Line& line,
                                const contracts::EnrolLine& days, std::map<Salt, Salt>& first) {
  if (!line.family) return LineNote();
  TRY(const auto members, enrolled_in_family(services, *line.family));
  TRY(const auto numbered, enrolled_in_family(services, line.family_number));
  for (const PolicyId& id : numbered) {
    const auto other = contracts::find_policy(services.state(), id);
    TRY(const auto row, services.store.get(kEnrolledPolicies, id));
    if (members.empty() && other && row && same_normalized(row->holder, line.row.holder) &&
        other->last_covered_day() >= days.from_day && other->from_day <= days.to_day) {
      return LineNote{LineCode::other_family_year, contracts::civil_date_text(other->to_day)};
    }
  }
  const bool is_same =
      first.try_emplace(line.family_number, *line.family).first->second == line.family;
  return LineNote{is_same ? LineCode::none : LineCode::other_family_year};
}

/// Employers number their families alike, so a number in use must be of the same policyholder.
/// `joined`: how many earlier lines of the request each family has.
Result<LineNote> check_new_line(const Services& services, const EnrolmentRequest::Line& line,
                                std::map<Salt, std::size_t>& joined) {
  if (!line.row.age && fhir::needs_birth_day(line.row.person, services.genesis.person_id_systems))
    return LineNote{LineCode::no_birth};
  if (!line.family) return LineNote();
  TRY(const auto members, enrolled_in_family(services, *line.family));
  bool fits = members.size() + joined[*line.family]++ < kFamilyMembersMax;
  for (const PolicyId& member : members) {
    TRY(const auto row, services.store.get(kEnrolledPolicies, member));
    fits = fits && (!row || same_normalized(row->holder, line.row.holder));
  }
  return LineNote{fits ? LineCode::none : LineCode::wrong_family};
}

void put_line(const Services& services, const PolicyId& policy, const EnrolmentRequest::Line& line,
              Changes& changes) {
  changes.put(kEnrolledPolicies, policy, line.row);
  if (line.manual_review) changes.put(kHeldPolicies, policy, *line.manual_review);
  if (const std::string& holder = line.row.holder; !holder.empty())
    changes.put(kPoliciesOfHolders, {holder_key(services, holder), policy}, {});
  if (line.family) put_family_member(*line.family, line.family_number, policy, changes);
  if (line.repeats) put_repetition(services, *line.repeats, {policy, line.row.person}, changes);
}

LineCode code_for_list(const EarlierPolicies& earlier, bool again) {
  if (earlier.has_died) return LineCode::died;
  if (earlier.until_the_end) return LineCode::already;
  if (earlier.has_ended && !again) return LineCode::ended;
  if (earlier.overlaps) return LineCode::overlaps;
  const bool is_full = earlier.running >= contracts::kPoliciesPerSubjectMax;
  return is_full ? LineCode::too_many_policies : LineCode::none;
}

void set_guardians(EnrolmentRequest& request) {
  request.content.by_guardian.clear();
  for (std::size_t i = 0; i < request.lines.size(); ++i) {
    if (request.lines[i].row.guardian.empty()) continue;
    request.content.by_guardian.push_back(static_cast<std::uint16_t>(i));
  }
}

Result<Written<contracts::PoliciesEnrol>> write_enrolment(const ApiCall& call, const RequestId& id,
                                                          EnrolmentRequest& request) {
  if (has_past_cover(call.services, request.content)) {
    return bad_body(
        "cover that starts in the past is an operation of its own, which an officer of the bureau "
        "signs: baolian policy enrol-past");
  }
  keep_enrolment(call, request);
  TRY(OperationOutcome outcome,
      send(call.services, contracts::make_operation(in_order_of_pseudonyms(request.content), id)));
  return Written<contracts::PoliciesEnrol>{std::move(outcome), request.content, /*repeated=*/false};
}

/// The response if no line is left, so that nothing was written.
v1::Enrol::Out nobody_enrolled(const Services& services) {
  return {.height = services.chain.certified_height(),
          .attested = true,
          .lines = std::vector<v1::AttestedPolicy>()};
}

/// Has the consents of written policies confirmed, if `forms` is given, and makes the response.
v1::Enrol::Out confirm_enrolled(const ApiCall& call,
                                const Written<contracts::PoliciesEnrol>& written,
                                const KeptForms* forms, const std::vector<std::string>& codes,
                                std::uint64_t certified_ms) {
  const contracts::PoliciesEnrol& content = written.content;
  v1::Enrol::Out out{.written = v1::receipt_of(written.outcome, certified_ms),
                     .height = written.outcome.height,
                     .certified_ms = certified_ms,
                     .ids = enrolled_ids(content)};
  if (written.repeated) out.written->repeated = true;
  for (const contracts::EnrolLine& line : content.lines) {
    if (contracts::is_account(line.premium_source)) ++out.pending;
  }
  if (forms != nullptr) {
    const v1::Attestations states =
        note_states(call, out.ids.policies,
                    call.node.attestation.confirm(shown_enrolment(content, *forms, codes),
                                                  written.outcome.height));
    out.lines = states.lines;
    out.attested = states.attested;
  }
  return out;
}

/// An import that stopped after the enrolment left consents about which no attestor has answered.
void confirm_unanswered(const ApiCall& call, const std::vector<PolicyId>& policies) {
  const Services& services = call.services;
  std::vector<PolicyId> open;
  for (const PolicyId& id : policies) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy || policy->consent.attested_at != TimeMs{}) continue;
    const std::string answer =
        or_throw(services.store.get(kAttestorAnswers, id)).value_or("not_answered");
    if (answer == "not_answered" || answer == "not_written") open.push_back(id);
  }
  confirm_consents(call, forms_of_policies(services, open));
}

Result<v1::Enrol::Out> enrol_persons(const ApiCall& call, const v1::Enrol::In& asked) {
  const v1::EnrolmentInput& in = asked.enrolment;
  const Stopwatch watch;
  TRY(const RequestId id, request_id(call, call.body));
  if (asked.refuse_lines) return enrol_list_part(call, in, list_member(call.body, "lines").dump());
  TRY(auto written, written_before<contracts::PoliciesEnrol>(call.services, id));
  const bool attest = in.attest.value_or(true);
  TRY(std::vector<std::string> codes, read_line_codes(in));
  std::size_t skipped = 0;
  if (!written) {
    TRY(EnrolmentRequest request, read_enrolment(call, in, /*is_list=*/false));
    TRY(const auto locked, call.node.attestation.lock_persons(subjects_of(call.services, request)));
    TRY(leave_out_enrolled(call.services, in, /*is_list=*/false, request));
    skipped = request.skipped.size();
    codes = request.codes();
    if (!request.lines.empty()) {
      TRY(written, write_enrolment(call, id, request));
    }
  }
  v1::Enrol::Out out = nobody_enrolled(call.services);
  if (written) {
    const std::uint64_t certified_ms = watch.ms();
    contracts::PoliciesEnrol& content = written->content;
    const auto forms = call.services.forms.find_operation(content.lines.front().evidence);
    if (forms && written->repeated) content = in_order_of_forms(shown(*forms), content);
    if (attest && (!forms || forms->forms.size() != content.lines.size())) {
      return fail(Errc::io_failed, "enrolled, but the forms kept here cannot be read");
    }
    out = confirm_enrolled(call, *written, attest ? &*forms : nullptr, codes, certified_ms);
  }
  out.skipped_enrolled = skipped;
  return out;
}

/// The newest version that has all first days of the body; otherwise the newest. Persons still join
/// in December, when next year's version is published.
std::uint32_t fitting_version(const Services& services, const ProductId& id,
                              const v1::EnrolmentInput& in) {
  std::uint32_t newest = 1;
  while (services.state().read(contracts::keys::product(id, newest + 1))) ++newest;
  std::set<std::uint32_t> days;
  for (const v1::EnrolLineInput& line : in.lines) {
    if (const auto day = v1::day_of(line.from, "from")) days.insert(*day);
  }
  for (std::uint32_t version = newest; version > 0 && !days.empty(); --version) {
    const auto one = contracts::find_product(services.state(), id, version);
    if (one && one->from_day <= *days.begin() && *days.rbegin() <= one->to_day) return version;
  }
  return newest;
}

}  // namespace

Result<EnrolledProduct> read_enrolled_product(const ApiCall& call, const v1::EnrolmentInput& in,
                                              bool must_exist) {
  const Services& services = call.services;
  EnrolledProduct out;
  TRY(out.id, id_member<ProductId>(v1::object_with("product", in.product), "product"));
  TRY(const std::uint64_t version,
      v1::number_or(in.choices.version, "version", fitting_version(services, out.id, in), 1,
                    UINT32_MAX));
  out.version = static_cast<std::uint32_t>(version);
  const auto registered = contracts::find_product(services.state(), out.id, out.version);
  if (!registered || registered->insurer != services.self) {
    if (!must_exist) return out;
    return fail(Errc::not_found, "this institution has no such product, or not in this version");
  }
  input::EnrolmentTerms terms;
  if (!registered->content.is_zero()) {
    const auto content = call.node.contents.product(registered->content);
    if (!content) {  // it may have classes
      return fail(Errc::not_found, "this node lacks the terms of the product; try again shortly");
    }
    if (is_shared_by_files(*content))
      TRY(check_shares_approved(services, call.node.contents, out.id, out.version));
    terms.classes = content->classes();
    terms.minor_digits = content->minor_digits;
    out.has_classes = !content->policies.classes.empty();
    out.has_families = content->has_family_deductible();
  }
  terms.sources = registered->premium_sources;
  terms.from_day = registered->from_day;
  terms.to_day = registered->to_day;
  terms.earliest_day = civil_today(services);
  out.terms = std::move(terms);
  return out;
}

std::vector<std::string> EnrolmentRequest::codes() const {
  std::vector<std::string> out;
  for (const Line& line : lines) out.push_back(line.code);
  return out;
}

Result<std::vector<std::string>> read_line_codes(const v1::EnrolmentInput& in) {
  std::vector<std::string> out;
  for (const v1::EnrolLineInput& item : in.lines) {
    auto code = read_one_time_code(item.code.value_or(""));
    if (!code) {
      return bad_body("line " + std::to_string(out.size() + 1) + ": " + code.error().context);
    }
    out.push_back(*std::move(code));
  }
  return out;
}

Result<EnrolmentRequest> read_enrolment(const ApiCall& call, const v1::EnrolmentInput& in,
                                        bool is_list) {
  const Services& services = call.services;
  EnrolmentRequest out;
  TRY(EnrolledProduct product, read_enrolled_product(call, in, is_list));
  out.content.product = product.id;
  out.content.product_version = product.version;
  out.is_new_policy_year = in.choices.new_policy_year;
  const v1::ScopeInput limits{
      .purposes = in.purposes, .classes = in.classes, .level_max = in.level_max};
  TRY(read_limits(limits, out.content.purposes, out.content.classes, out.content.level_ceiling));
  out.content.automatic = contracts::AutomaticReading::allowed;
  out.content.text_version = 1;
  const auto& lines = in.lines;
  if (lines.empty() || lines.size() > 1000) {
    return bad_body("'lines' must be a list of 1 to 1,000 persons");
  }
  const std::string& holder = in.choices.holder;
  if (holder.size() > EnrolledPolicy::kTextBytesMax || holder != input::printable(holder)) {
    return bad_body("'holder' may have 128 bytes at most, and no control characters");
  }
  const EnrolLineReader reader(services, holder, is_list, std::move(product));
  for (std::size_t place = 1; place <= lines.size(); ++place) {
    EnrolLineReader::Read read;
    const Result<void> is_read = reader.read(lines[place - 1], read);
    if (read.note && is_list) {
      if (!is_read) read.note.detail = is_read.error().context;
      add_refusal(out, place, read.note);
      continue;
    }
    TRY(is_read);
    if (read.note) return bad_body("line " + std::to_string(place) + ": " + read.note.reason());
    TRY(const std::uint32_t until, v1::day_of(in.choices.consent_to, "consent_to",
                                              last_day_of_consent(services, read.line.to_day)));
    read.line.consent_to = day_start(services, until + 1);
    out.forms.forms.push_back(new_form({}, read.own.row.person, std::move(read.reference)));
    read.line.evidence = commitment_of(out.forms.forms.back());
    out.content.lines.push_back(read.line);
    read.own.place = place;
    out.lines.push_back(std::move(read.own));
  }
  set_guardians(out);
  if (!out.lines.empty()) TRY(set_subjects(services, out.forms, out.content));
  return out;
}

bool has_enrolled(const Services& services, const EnrolmentRequest& request) {
  for (std::size_t i = 0; i < request.content.lines.size(); ++i) {
    const EarlierPolicies earlier = earlier_policies(services, request, i);
    if (earlier.overlaps || check_continued_year(earlier, request, i)) return true;
  }
  return false;
}

Result<void> check_before_end(const ApiCall& call, const v1::EnrolmentInput& in) {
  TRY(const EnrolmentRequest request, read_enrolment(call, in, /*is_list=*/true));
  const std::string refusal = "the new policy cannot be enrolled: ";
  if (!request.refused.empty()) return bad_body(refusal + request.refused.front().reason);
  const EarlierPolicies earlier = earlier_policies(call.services, request, 0);
  const LineNote note{
      code_for_list({.has_died = earlier.has_died, .running = earlier.running}, /*again=*/true)};
  if (note) return bad_body(refusal + note.reason());
  return ok();
}

std::set<contracts::SubjectId> subjects_of(const Services& services,
                                           const EnrolmentRequest& request) {
  std::set<contracts::SubjectId> out;
  for (std::size_t i = 0; i < request.content.lines.size(); ++i) {
    for (const auto& subject : subjects_of_line(services, request, i)) out.insert(subject);
  }
  return out;
}

Result<void> leave_out_enrolled(const Services& services, const v1::EnrolmentInput& in,
                                bool is_list, EnrolmentRequest& request) {
  const bool again = in.choices.again.value_or(false);
  std::set<std::string> seen;
  std::vector<contracts::EnrolLine> on_chain;
  std::vector<KeptForm> forms;
  std::vector<EnrolmentRequest::Line> lines;
  std::map<Salt, std::size_t> families;
  std::map<Salt, Salt> first_families;
  Changes lost;
  const auto refuse_line = [&](const auto& line, const LineNote& why) -> Result<void> {
    if (!is_list) return bad_body("person " + std::to_string(line.place) + ": " + why.reason());
    add_refusal(request, line.place, why);
    return ok();
  };
  for (std::size_t i = 0; i < request.lines.size(); ++i) {
    EnrolmentRequest::Line& line = request.lines[i];
    const EarlierPolicies earlier = earlier_policies(services, request, i);
    if (earlier.has_died && !is_list && !again) {
      return bad_body("an officer has recorded the death of person " + std::to_string(line.place) +
                      ". Nobody was enrolled. If that record is wrong, use 'baolian policy enrol "
                      "--again' ('again' in a request). Payouts wait until 'baolian policy end "
                      "--reason alive' takes the record back");
    }
    LineCode code = earlier.overlaps ? LineCode::already : LineCode::none;
    if (is_list) code = code_for_list(earlier, request.is_new_policy_year || again);
    if (const LineNote note = check_continued_year(earlier, request, i);
        note && code == LineCode::none) {
      TRY(refuse_line(line, note));
      continue;
    }
    if (code != LineCode::none && code != LineCode::already) {
      add_refusal(request, line.place, {code});
      continue;
    }
    const bool is_first = seen.insert(line.row.person).second;
    if (code == LineCode::already || !is_first) {
      request.skipped.push_back(line.place);
      if (!is_first || !earlier.until_the_end) continue;
      request.policies_had.push_back(*earlier.until_the_end);
      if (!services.store.has(kEnrolledPolicies, *earlier.until_the_end))
        put_line(services, *earlier.until_the_end, line, lost);  // by a restore
      continue;
    }
    TRY(line.manual_review, mark_of_renewed(services, earlier));
    TRY(keep_age_of_year(services, earlier, line.row));
    TRY(LineNote note, check_last_day(services, line, request.content.lines[i], first_families));
    if (!note) {
      TRY(note, check_new_line(services, line, families));
    }
    if (note) {
      TRY(refuse_line(line, note));
      continue;
    }
    on_chain.push_back(request.content.lines[i]);
    forms.push_back(request.forms.forms[i]);
    lines.push_back(line);
  }
  if (lost.size() > 0) services.store.commit(std::move(lost));
  if (!request.skipped.empty() && !is_list && !in.skip_enrolled) {
    return fail(Errc::already_exists,
                std::to_string(request.skipped.size()) +
                    " of the persons have a policy of this product for these days already, or "
                    "appear twice in the list; the first is person " +
                    std::to_string(request.skipped.front()) +
                    ". Nobody was enrolled. To enrol the others, repeat the command with "
                    "--skip-enrolled");
  }
  request.content.lines = std::move(on_chain);
  request.forms.forms = std::move(forms);
  request.lines = std::move(lines);
  set_guardians(request);
  return ok();
}

Salt holder_key(const Services& services, std::string_view holder) {
  return services.keys.keyed_hash("holder", as_bytes(normalized(holder)));
}

bool has_died(const Services& services, const std::string& person) {
  return or_throw(is_dead(services, person));
}

void keep_enrolment(const ApiCall& call, EnrolmentRequest& request) {
  request.forms.taken_by = call.member.member.signing_key;
  Changes changes;
  put_forms(changes, request.forms);
  for (std::size_t i = 0; i < request.lines.size(); ++i) {
    const PolicyId policy = contracts::policy_id(request.content.lines[i]);
    put_line(call.services, policy, request.lines[i], changes);
    if (request.is_new_policy_year) changes.put(kNewPolicyYears, policy, {});
  }
  call.services.store.commit(std::move(changes));
}

Result<v1::PreparePastCover::Out> prepare_for_officer(const ApiCall& call, const RequestId& id,
                                                      EnrolmentRequest& request) {
  const Services& services = call.services;
  keep_enrolment(call, request);
  TRY(const Bytes sealed, call.node.attestation.seal_to_bureau(
                              shown_enrolment(request.content, request.forms, request.codes())));
  return v1::PreparePastCover::Out{
      .request_id = id,
      .chain_id = services.chain.chain_id().hex(),
      .institution = services.self,
      .institution_name = institution_name(services.state(), services.self),
      .persons = request.content.lines.size(),
      .content_base64 = crypto::base64_encode(encode(in_order_of_pseudonyms(request.content))),
      .forms_base64 = crypto::base64_encode(sealed)};
}

std::optional<PremiumSource> source_without_debit(const Services& services,
                                                  const contracts::PolicyState& old) {
  if (!contracts::is_account(old.premium_source)) return old.premium_source;
  const auto product = contracts::find_product(services.state(), old.product, old.product_version);
  if (product && std::ranges::contains(product->premium_sources, PremiumSource::cash))
    return PremiumSource::cash;
  return std::nullopt;
}

v1::EnrolmentInput same_enrolment(const Services& services, const contracts::PolicyState& old,
                                  const EnrolledPolicy& row) {
  v1::EnrolmentInput out{
      .product = old.product.hex(),
      .choices = {.version = old.product_version, .holder = row.holder, .again = true},
      .level_max = static_cast<std::uint64_t>(old.consent.level_ceiling)};
  for (const auto one : old.consent.purposes) out.purposes.emplace_back(enum_name(one));
  for (const auto one : old.consent.classes) out.classes.emplace_back(enum_name(one));
  out.lines.push_back(
      {.person = v1::PersonInput{row.person},
       .premium_class = std::to_string(old.premium_class),
       .from = contracts::civil_date_text(old.from_day),
       .to = contracts::civil_date_text(old.to_day),
       .premium_source = std::string(enum_name(*source_without_debit(services, old))),
       .county = row.county});
  if (!row.guardian.empty()) out.lines.front().guardian = row.guardian;
  return out;
}

Result<v1::Enrol::Out> enrol_list_part(const ApiCall& call, const v1::EnrolmentInput& in,
                                       const std::string& lines_text) {
  const Services& services = call.services;
  const Stopwatch watch;
  const bool attest = in.attest.value_or(true);
  TRY(EnrolmentRequest request, read_enrolment(call, in, /*is_list=*/true));
  std::optional<Written<contracts::PoliciesEnrol>> written;
  {
    TRY(const auto locked, call.node.attestation.lock_persons(subjects_of(services, request)));
    // The state cannot show a part that is still on its way, for example after a crash. Its request
    // id does. The id is on the chain, so the hash of the persons has a key.
    const std::string content = request.content.product.hex() + lines_text;
    const auto id = next_request_id(
        services, "enrol", Hash::from(services.keys.keyed_hash("list", as_bytes(content)).view()));
    if (!id) return fail(Errc::busy, "these lines are being enrolled; ask again shortly");
    TRY(leave_out_enrolled(services, in, /*is_list=*/true, request));
    if (!request.lines.empty()) {
      TRY(written, write_enrolment(call, *id, request));
    }
  }
  v1::Enrol::Out out = written ? confirm_enrolled(call, *written, attest ? &request.forms : nullptr,
                                                  request.codes(), watch.ms())
                               : nobody_enrolled(services);
  if (attest) confirm_unanswered(call, request.policies_had);
  std::ranges::sort(request.refused, {}, &v1::RefusedPerson::line);
  out.refused = std::move(request.refused);
  out.skipped = request.skipped;
  out.skipped_without_consent = std::ranges::count_if(
      request.policies_had, [&](const auto& had) { return !has_confirmed_consent(services, had); });
  out.skipped_enrolled = request.skipped.size();
  return out;
}

}  // namespace baolian::node::api

namespace baolian::node {

std::vector<ApiRoute> policy_routes() {
  return {
      v1::route<v1::Enrol>(api::enrol_persons),
  };
}

}  // namespace baolian::node
