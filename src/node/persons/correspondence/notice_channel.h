/// Notices to persons: their texts and the channel that delivers them.
///
/// The text of a kind is the same for every person. It says what happened, where the letter with
/// the details is, and what the person can do next. It has no medical content, amount, date,
/// reason, name or number. Others who read it, for example an SMS, learn only that there is a
/// claim. The one exception is a payout to the hospital: its notice names the amount, so that the
/// person can check what the hospital deducted.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian::node {

enum class NoticeKind : std::uint8_t {
  filed = 1,
  released = 2,
  needs_paper = 3,
  decided = 4,
  paid = 5,
  invited = 6,
  in_review = 7,
  enrolled = 8,
  decided_in_letter = 9,  ///< a decision without payment; the letter explains it
  revoked = 10,
  withdrawn = 11,
  settled = 12,  ///< a payout to the hospital
  premium_refused = 13,
  policy_ended = 14,
  key_registered = 15,
  key_removed = 16,
  emergency_access = 17,
  erasure = 18,
  improper_access = 19,
  invoice_returned = 20,
};
constexpr auto enum_names(NoticeKind) {
  return std::array<std::string_view, 21>{"",
                                          "filed",
                                          "released",
                                          "needs_paper",
                                          "decided",
                                          "paid",
                                          "invited",
                                          "in_review",
                                          "enrolled",
                                          "decided_in_letter",
                                          "revoked",
                                          "withdrawn",
                                          "settled",
                                          "premium_refused",
                                          "policy_ended",
                                          "key_registered",
                                          "key_removed",
                                          "emergency_access",
                                          "erasure",
                                          "improper_access",
                                          "invoice_returned"};
}

/// Places to which a notice refers, in words (service_counters.h). If one is empty, the notice
/// omits what the person could do there.
struct NoticePlaces {
  std::string letters;   ///< hands over the person's letter
  std::string requests;  ///< withdraws claims, takes consents and revocations, requests reviews
  std::string papers;    ///< accepts papers for a claim
  std::string amount{};  ///< only for NoticeKind::settled
};

/// The text of a kind, in Chinese, ending with a line break. `institution_name` is the public name
/// of the institution that sends the notice. Texts of hospitals omit it.
std::string notice_text(NoticeKind kind, std::string_view institution_name,
                        const NoticePlaces& places = {});

/// Identifies a person: never logged, stored only sealed.
struct Notice {
  static constexpr std::uint32_t kRecipientBytesMax = 128;
  static constexpr std::uint32_t kTextBytesMax = 4096;
  Version<1> version;
  Hash id;
  NoticeKind kind = NoticeKind::filed;
  std::string recipient;  ///< person id
  std::string text;       ///< notice_text()

  FIELDS(Notice){
      FIELD(id, "of the notice, the same each time it is derived"),
      FIELD(kind, "what happened"),
      FIELD(recipient, between(1, kRecipientBytesMax), "person id"),
      FIELD(text, between(1, kTextBytesMax), "what the person reads"),
  };
};

/// Delivers notices. Errors may contain text of the channel; callers log only the code.
class NoticeChannel {
 public:
  static constexpr std::uint32_t kReceiptBytesMax = 256;

  virtual ~NoticeChannel() = default;

  /// Delivers a notice once: a repeated id returns a receipt and is not delivered again. May block
  /// for some seconds. Not safe for concurrent use. Returns: a receipt of 1 to kReceiptBytesMax
  /// bytes; after any error the caller tries again.
  virtual Result<std::string> deliver(const Notice& notice) = 0;
};

/// A person id as it may be shown: eight asterisks and the last four characters. For an id of fewer
/// than twelve characters only the asterisks.
std::string masked_recipient(std::string_view person);

}  // namespace baolian::node
