#include "ledger/evidence/evidence_report.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "ledger/evidence/evidence_facts.h"
#include "ledger/members.h"

namespace baolian::ledger {
namespace {

constexpr std::size_t kSummaryLines = 5;
constexpr std::size_t kShortId = 12;

std::string value_of(const FactGroup& group, std::string_view name) {
  const Fact* const fact = find_fact(group, name);
  return fact == nullptr ? std::string() : fact->value;
}

struct RoleText {
  Role role;
  const char* en;
  const char* zh;
};
constexpr RoleText kRoleTexts[] = {
    {Role::system_admin, "system administrator", "系统管理员"},
    {Role::security_admin, "security administrator", "安全管理员"},
    {Role::audit_admin, "audit administrator", "审计管理员"},
    {Role::clinician, "clinician", "临床医务人员"},
    {Role::claims_adjuster, "claims adjuster", "理赔人员"},
    {Role::compliance, "compliance officer", "合规人员"},
    {Role::gateway, "gateway", "网关程序"},
    {Role::auditor, "auditor", "审计人员"},
    {Role::data_officer, "data officer", "经办人"},
    {Role::lawful_access, "officer for legal orders", "依法调取人员"},
    {Role::agent, "agent program", "代理程序"},
    {Role::attestor, "attestor", "见证人员"},
    {Role::vault, "vault", "病历保管程序"},
    {Role::escrow_reader, "escrow reader", "监管查阅"},
};
static_assert(std::size(kRoleTexts) + 1 == enum_names(Role{}).size(), "each role needs its texts");

TwoTexts role_text(Role role) {
  const auto found = std::ranges::find(kRoleTexts, role, &RoleText::role);
  return found == std::end(kRoleTexts) ? TwoTexts{} : TwoTexts{found->en, found->zh};
}

/// A step is shown with the first of these facts that it has as its object.
constexpr std::array<std::string_view, 10> kObjects = {
    "record",  "claim",  "claim_filed", "claim_withdrawn", "consent",
    "product", "policy", "catalog",     "encounter",       "subject"};

/// Facts whose value is the id of a member.
constexpr std::array<std::string_view, 4> kMemberFacts = {"member", "asked_by", "employee",
                                                          "acting_program"};

}  // namespace

EvidenceReport::EvidenceReport(const Evidence& evidence, const Genesis& genesis, Language language)
    : evidence_(evidence),
      language_(language),
      began_with_version_1_(first_members(genesis).epoch().protocol_version < 2),
      directory_(genesis, evidence),
      speaker_(kEvidenceVersionMax) {}

std::string EvidenceReport::pick(const TwoTexts& texts) const {
  return language_ == Language::en ? texts.en : texts.zh;
}

std::vector<std::string> EvidenceReport::summary() const {
  std::vector<std::string> out;
  for (const Sentence& one : evidence_.words) {
    if (out.size() < kSummaryLines) out.push_back(pick({one.en, one.zh}));
  }
  return out;
}

std::vector<std::string> EvidenceReport::certificate() const {
  std::vector<std::string> out;
  for (std::size_t i = kSummaryLines; i < evidence_.words.size(); ++i) {
    out.push_back(pick({evidence_.words[i].en, evidence_.words[i].zh}));
  }
  return out;
}

std::vector<std::string> EvidenceReport::limits() const {
  std::vector<std::string> out;
  for (const Sentence& one : evidence_.limits) out.push_back(pick({one.en, one.zh}));
  const auto* const asked = std::get_if<LogWindowQuestion>(&evidence_.question);
  const bool lists_denials =
      asked != nullptr && (asked->log.kind == LogKind::denials_of_subject ||
                           asked->log.kind == LogKind::denials_by_institution);
  if (lists_denials && began_with_version_1_) {
    out.push_back(
        pick({"Before this chain changed to protocol version 2, it did not record what an "
              "institution refused to its own members.",
              "本链升级到协议版本 2 之前，不登记机构对本机构人员的拒绝访问。"}));
  }
  if (asked != nullptr && asked->log.kind == LogKind::alarms) {
    out.push_back(pick(
        {"The chain looks for missed deadlines about twice a minute. One that was met late, but "
         "before that, is not in the list.",
         "本链约每半分钟检查一次逾期事项；逾期后在检查之前已办结的，不在本清单中。"}));
  }
  return out;
}

// ------------------------------------------------------------------ values

std::string EvidenceReport::word(std::string_view kind, const std::string& value) const {
  return value.empty() ? "-" : pick(speaker_.value_or(kind, value, value));
}

std::string EvidenceReport::reason(const std::string& code) const { return word("reason", code); }

std::string EvidenceReport::institution(const std::string& id) const {
  const auto known = InstitutionId::from_hex_text(id);
  const std::string* const name = known ? directory_.find_institution(*known) : nullptr;
  return name == nullptr ? id : *name;
}

std::string EvidenceReport::roles(const Directory::Entry* member) const {
  std::string out;
  if (member == nullptr) return out;
  for (const Role role : member->roles) out += (out.empty() ? "" : "/") + pick(role_text(role));
  return out;
}

std::string EvidenceReport::sender(const std::string& key) const {
  const auto known = PublicKey::from_hex_text(key);
  const Directory::Entry* const member = known ? directory_.find_member(*known) : nullptr;
  if (member == nullptr) return key;
  return institution(member->institution.hex()) + ", " + roles(member);
}

/// As sender(), with the member's id.
std::string EvidenceReport::signer(const std::string& key) const {
  const auto known = PublicKey::from_hex_text(key);
  const Directory::Entry* const member = known ? directory_.find_member(*known) : nullptr;
  return member == nullptr ? key : sender(key) + " " + member->id.hex().substr(0, kShortId);
}

/// The member whose id is the value of this fact; nullptr if the file does not have it. Ids count
/// only within an institution: that of the reader, else that of the sender.
const Directory::Entry* EvidenceReport::member_in(const FactGroup& facts,
                                                  std::string_view name) const {
  const auto id = MemberId::from_hex_text(value_of(facts, name));
  if (!id) return nullptr;
  if (const auto home = InstitutionId::from_hex_text(value_of(facts, "reader"))) {
    return directory_.find_member(*home, *id);
  }
  const auto key = PublicKey::from_hex_text(value_of(facts, "sender"));
  const Directory::Entry* const sent_by = key ? directory_.find_member(*key) : nullptr;
  return sent_by == nullptr ? nullptr : directory_.find_member(sent_by->institution, *id);
}

std::string EvidenceReport::shown_value(const FactGroup& group, const Fact& fact) const {
  if (is_institution_fact(fact.name)) return institution(fact.value);
  if (fact.name == "sender" || fact.name == "bureau") return sender(fact.value);
  if (fact.name == "adjuster" || fact.name == "second_approver") return signer(fact.value);
  if (fact.name == "denied_because" || fact.name == "code_name") return reason(fact.value);
  if (std::ranges::count(kMemberFacts, fact.name) > 0) {
    const std::string known = roles(member_in(group, fact.name));
    return known.empty() ? fact.value : known + " (" + fact.value.substr(0, kShortId) + ")";
  }
  return pick(speaker_.value_or(fact.name, fact.value, quoted_unless_plain(fact.value)));
}

/// `by` is "institution ID", which " and " may join with a second party.
std::string EvidenceReport::shown_by(const std::string& by) const {
  constexpr std::string_view kInstitution = "institution ";
  constexpr std::string_view kAnd = " and ";
  if (!by.starts_with(kInstitution)) return word("by", by);
  const std::size_t split = by.find(kAnd);
  const std::string first =
      institution(by.substr(kInstitution.size(), split - kInstitution.size()));
  if (split == std::string::npos) return first;
  return first + pick({" and ", "与"}) + shown_by(by.substr(split + kAnd.size()));
}

std::string EvidenceReport::fact_line(const FactGroup& group, const Fact& fact) const {
  const std::string value = shown_value(group, fact);
  const std::string by = fact.by.empty() ? std::string() : shown_by(fact.by);
  const Sentence line = speaker_.say_fact(fact, {value, value}, {by, by});
  return pick({line.en, line.zh});
}

std::vector<std::vector<std::string>> EvidenceReport::facts() const {
  std::vector<std::vector<std::string>> out;
  for (const FactGroup& group : evidence_.facts) {
    std::vector<std::string>& lines = out.emplace_back();
    for (const Fact& fact : group.facts) lines.push_back(fact_line(group, fact));
  }
  return out;
}

// ------------------------------------------------------------------ rows

EvidenceReport::Row EvidenceReport::headings() const {
  return {pick({"time", "时间"}),    pick({"who", "谁"}),     pick({"what", "事项"}),
          pick({"purpose", "用途"}), pick({"basis", "依据"}), pick({"outcome", "结果"})};
}

std::vector<EvidenceReport::Row> EvidenceReport::rows() const {
  std::vector<Group> groups;
  std::map<std::string, std::size_t> by_grant;
  for (const FactGroup& facts : evidence_.facts) {
    const std::string grant = value_of(facts, "grant");
    const auto known = grant.empty() ? by_grant.end() : by_grant.find(grant);
    if (known != by_grant.end()) {
      groups[known->second].push_back(&facts);
      continue;
    }
    if (!grant.empty()) by_grant.emplace(grant, groups.size());
    groups.push_back({&facts});
  }
  std::vector<Row> out;
  for (const Group& group : groups) out.push_back(row_of(group));
  return out;
}

EvidenceReport::Row EvidenceReport::row_of(const Group& group) const {
  const FactGroup& first = *group.front();
  return {value_of(first, "block_time"),
          who(first),
          what(first),
          word("purpose", value_of(first, "purpose")),
          basis(first),
          outcome(group)};
}

std::string EvidenceReport::who(const FactGroup& facts) const {
  if (value_of(facts, "overdue") == "account_settle") {
    return institution(value_of(facts, "insurer")) + pick({" and ", "与"}) +
           institution(value_of(facts, "reporter"));
  }
  if (find_fact(facts, "overdue") != nullptr) {
    const std::string debtor = value_of(facts, "debtor");
    return debtor.empty() ? pick({"the insured person", "被保险人"}) : institution(debtor);
  }
  std::string adjusters;
  for (const Fact& fact : facts.facts) {
    if (fact.name != "adjuster") continue;
    adjusters += (adjusters.empty() ? "" : pick({" and ", "与"})) + signer(fact.value);
  }
  if (!adjusters.empty()) return adjusters;
  const std::string reader = value_of(facts, "reader");
  if (reader.empty()) return sender(value_of(facts, "sender"));
  const std::string role = roles(member_in(facts, "member"));
  const std::string mode = value_of(facts, "mode");
  const std::string member = value_of(facts, "member").substr(0, kShortId);
  return institution(reader) + (role.empty() && member.empty() ? "" : ", ") + role +
         (role.empty() || member.empty() ? "" : " ") + member +
         (mode.empty() ? "" : ", " + word("mode", mode)) + for_whom(facts);
}

std::string EvidenceReport::for_whom(const FactGroup& facts) const {
  if (const Fact* const asked = find_fact(facts, "asked_by")) {
    return pick({" for ", "，查询人："}) + shown_value(facts, *asked);
  }
  const bool is_asked =
      value_of(facts, "trigger") == "audit" && value_of(facts, "mode") == "automatic";
  return is_asked ? pick({" for a person who asked (NOT NAMED in this file)",
                          "，应本机构人员的查询（本文件未载明查询人）"})
                  : "";
}

std::string EvidenceReport::what(const FactGroup& facts) const {
  const std::string overdue = value_of(facts, "overdue");
  std::string out = overdue.empty() ? word("operation", value_of(facts, "operation"))
                                    : pick({"missed: ", "逾期："}) + word("overdue", overdue);
  for (const std::string_view name : kObjects) {
    const Fact* const object = find_fact(facts, name);
    if (object == nullptr) continue;
    // The row of a reading names only the record.
    const bool is_reading = find_fact(facts, "reading") != nullptr && name == "record";
    const std::string id = object->value.substr(0, kShortId);
    const std::string shown = pick(speaker_.name(name)) + " " + id;
    return is_reading ? shown : out + ", " + shown;
  }
  return out;
}

std::string EvidenceReport::basis(const FactGroup& facts) const {
  if (const Fact* const named = find_fact(facts, "basis")) {
    const std::string kind = word("basis", named->value);
    if (const Fact* const registration = find_fact(facts, "registration")) {
      return kind + pick({", ", "，"}) + word("registration", registration->value);
    }
    return named->label == Label::stated ? kind + pick({" (stated)", "（自述）"}) : kind;
  }
  if (find_fact(facts, "countersigning") != nullptr) {
    return word("countersigning", value_of(facts, "countersigning"));
  }
  const std::string step = value_of(facts, "reading");
  if (step == "released" || step == "received") {
    return pick({"the request is not in this file", "申请不在本文件中"});
  }
  return word("attestation", value_of(facts, "attestation"));
}

std::string EvidenceReport::outcome_of_access(const Group& group) const {
  const std::string because = value_of(*group.front(), "denied_because");
  if (!because.empty()) return pick({"refused: ", "被拒绝："}) + reason(because);
  const FactGroup& last = *group.back();
  if (find_fact(last, "mismatch") != nullptr) {
    return pick({"received, but not the registered record, from ",
                 "已接收，但与登记病历不符，来自"}) +
           institution(value_of(last, "custodian"));
  }
  const std::string step = value_of(last, "reading");
  if (step == "local") return pick({"read", "已调阅"});
  // The next step may stand after the end of the list.
  if (step == "granted") {
    return pick({"granted; no later step in this file", "已准许；本文件中无后续步骤"});
  }
  if (step == "released") {
    return pick({"key released; no receipt in this file", "密钥已释放；本文件中无接收登记"});
  }
  return word("reading", step);
}

std::string EvidenceReport::outcome(const Group& group) const {
  const FactGroup& first = *group.front();
  if (find_fact(first, "code") != nullptr) {
    const std::string name = value_of(first, "code_name");
    return word("outcome", value_of(first, "outcome")) + ": " +
           reason(name.empty() ? value_of(first, "code") : name);
  }
  if (find_fact(first, "reading") != nullptr) return outcome_of_access(group);
  if (const Fact* const erasure = find_fact(first, "erasure")) {
    const std::string day = value_of(first, "kept_until");
    return (day.empty() ? word("erasure", erasure->value)
                        : pick(speaker_.name("kept_until")) + " " + day) +
           (erasure->label == Label::stated ? pick({" (stated)", "（自述）"}) : "");
  }
  if (const Fact* const due = find_fact(first, "was_due")) {
    return pick(speaker_.name("was_due")) + " " + due->value;
  }
  if (find_fact(first, "flag_on") != nullptr) {
    return pick(speaker_.name("flag_on")) + ": " + institution(value_of(first, "flag_on"));
  }
  for (const std::string_view name : {"claim_outcome", "challenge", "delivery"}) {
    if (find_fact(first, name) != nullptr) return word(name, value_of(first, name));
  }
  if (const Fact* const closed = find_fact(first, "claim_closed")) {
    return pick(speaker_.name("claim_closed")) + ": " + word("claim_closed", closed->value);
  }
  return word("outcome", value_of(first, "outcome"));
}

}  // namespace baolian::ledger
