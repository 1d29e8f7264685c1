/// Collects the facts of one operation. Internal to facts.
#pragma once

#include <concepts>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "contracts/events.h"
#include "contracts/facts.h"
#include "contracts/operations.h"
#include "contracts/rules.h"

namespace baolian::contracts {

/// The facts of one applied operation, collected one by one.
/// Ownership: refers to operation, receipt and form, which must outlive it.
class FactWriter {
 public:
  FactWriter(const ledger::Operation& operation, const ledger::Receipt& receipt,
             const ledger::FactForm& form)
      : operation_(operation), receipt_(receipt), form_(form) {}

  const ledger::Operation& operation() const { return operation_; }
  const ledger::Receipt& receipt() const { return receipt_; }
  const ledger::FactForm& form() const { return form_; }
  Rules rules() const { return {form_.protocol_version}; }
  /// Whether the facts use this version of the texts or a later one.
  bool has_texts(std::uint16_t version) const { return form_.texts >= version; }

  /// A time as text. Texts version 1 write UTC: 2026-11-22T04:26:33.708Z. Version 2 writes the
  /// chain's time zone: 2026-11-22 12:26:33+08:00. From the year 9999 on both write milliseconds
  /// since 1970 and " ms".
  std::string time(TimeMs time) const;
  /// The name of a Code, or its number if it has no name in these texts.
  std::string code(std::uint16_t code) const;

  /// Sets the line of a batch that the following facts are about; nullopt: the whole operation.
  void set_line(std::optional<std::uint16_t> line) { line_ = line; }

  void enforced(std::string_view name, std::string value) {
    add(name, std::move(value), ledger::Label::enforced, {});
  }
  void stated(std::string_view name, std::string value, std::string by) {
    add(name, std::move(value), ledger::Label::stated, std::move(by));
  }
  void agreed(std::string_view name, std::string value, std::string by) {
    add(name, std::move(value), ledger::Label::agreed, std::move(by));
  }
  /// Adds a fact as agreed if the person or an attestor cosigned the operation, else as stated by
  /// the sender.
  void vouched(std::string_view name, std::string value) {
    if (has_cosignature(ledger::Capacity::person)) {
      agreed(name, std::move(value), "sender and the person");
    } else if (has_cosignature(ledger::Capacity::attestor)) {
      agreed(name, std::move(value), "sender and attestor");
    } else {
      stated(name, std::move(value), "sender");
    }
  }

  /// Adds a record that a claim names. Its person is only stated if each visit has a pseudonym.
  void listed(std::string_view name, const RecordRef& record);
  /// Adds who acted for the person, if the operation names somebody.
  void employee(const std::optional<Originator>& employee);

  std::vector<ledger::Fact> take() { return std::move(facts_); }

  /// The first cosignature of this capacity, or nullptr.
  const ledger::Cosignature* find_cosignature(ledger::Capacity capacity) const;

 private:
  bool has_cosignature(ledger::Capacity capacity) const {
    return find_cosignature(capacity) != nullptr;
  }
  void add(std::string_view name, std::string value, ledger::Label label, std::string by) {
    facts_.push_back({std::string(name), std::move(value), label, std::move(by), line_});
  }

  const ledger::Operation& operation_;
  const ledger::Receipt& receipt_;
  const ledger::FactForm& form_;
  std::optional<std::uint16_t> line_;
  std::vector<ledger::Fact> facts_;
};

/// The function that adds the facts of one kind of operation. It returns Errc::evidence_invalid if
/// content or events do not fit the kind.
struct FactHandler {
  OperationKind kind;
  Result<void> (*write)(FactWriter&);
};
std::span<const FactHandler> consent_facts();
std::span<const FactHandler> records_facts();
std::span<const FactHandler> policy_facts();
std::span<const FactHandler> claims_facts();
std::span<const FactHandler> decision_facts();

// Values as text.
std::string subject_text(const SubjectId& subject);
std::string record_text(const RecordRef& record);
std::string institution_text(const InstitutionId& id);
template <typename E>
std::string set_text(const std::vector<E>& values) {
  std::string out;
  for (const E value : values) {
    if (!out.empty()) out += " ";
    out += enum_name(value);
  }
  return out;
}
template <typename E>
std::string name_text(E value) {
  return std::string(enum_name(value));
}

/// Returns: Errc::evidence_invalid if the content does not decode.
template <typename Content>
Result<Content> fact_content(const FactWriter& facts) {
  auto content = decode<Content>(facts.operation().content);
  if (!content) return fail(Errc::evidence_invalid, "the content of an applied operation is bad");
  return content;
}
/// Returns: Errc::evidence_invalid if the receipt has no such event.
template <typename Body>
Result<Body> fact_event(const FactWriter& facts) {
  auto body = find_event<Body>(facts.receipt());
  if (!body) return fail(Errc::evidence_invalid, "an event is missing from a receipt");
  return std::move(*body);
}

/// Calls a function with the content of the operation, with its event, or with both.
template <typename Part>
Result<void> decode_and_write(FactWriter& facts, void (*write)(FactWriter&, const Part&)) {
  if constexpr (std::same_as<decltype(Part::kKind), const OperationKind>) {
    TRY(const Part content, fact_content<Part>(facts));
    write(facts, content);
  } else {
    TRY(const Part event, fact_event<Part>(facts));
    write(facts, event);
  }
  return ok();
}
template <typename Content, typename Body>
Result<void> decode_and_write(FactWriter& facts,
                              void (*write)(FactWriter&, const Content&, const Body&)) {
  TRY(const Content content, fact_content<Content>(facts));
  TRY(const Body event, fact_event<Body>(facts));
  write(facts, content, event);
  return ok();
}
/// Such a function as FactHandler::write.
template <auto write>
Result<void> decoded(FactWriter& facts) {
  return decode_and_write(facts, write);
}

}  // namespace baolian::contracts
