#include <algorithm>
#include <set>

#include "core/normalized_text.h"
#include "node/insurance/finance/statement.h"

namespace baolian::node::finance {
namespace {

/// What both sides have under one reference.
struct Match {
  std::string_view reference{};  ///< as written
  std::vector<const StatementLine*> lines{};
  std::vector<v1::Booking> bookings{};
};

std::string whole_transfer(const std::string& reference) {
  const std::size_t slash = reference.find_last_not_of("0123456789");
  const bool is_part = slash != std::string::npos && slash > 0 && reference[slash] == '/';
  return is_part ? reference.substr(0, slash) : reference;
}

/// The kind is empty if both sides agree.
v1::BankDifference compare_sides(const Match& match) {
  v1::BankDifference out{.reference = std::string(match.reference), .bookings = match.bookings};
  std::size_t payments = 0;
  for (const StatementLine* one : match.lines) {
    out.lines.push_back(one->line);
    out.statement_fen = out.statement_fen.value_or(0) + one->amount;
    payments += one->amount > 0 ? 1 : 0;
  }
  if (!match.bookings.empty()) out.books_fen = 0;
  for (const v1::Booking& one : match.bookings) {
    out.books_fen = out.books_fen && one.amount_fen
                        ? std::optional(*out.books_fen + *one.amount_fen)
                        : std::nullopt;
  }
  if (payments > 1 || match.lines.size() - payments > 1) {
    out.kind = "repeated";
  } else if (match.bookings.empty()) {
    out.kind = "only_statement";
  } else if (out.books_fen != out.statement_fen.value_or(0)) {
    out.kind = match.lines.empty() ? "only_books" : "other_amount";
  }
  return out;
}

/// Those without a reference stay alone.
std::vector<Match> match_references(const std::vector<StatementLine>& lines,
                                    const std::vector<Booked>& books) {
  std::set<std::string> stated;
  for (const StatementLine& line : lines) {
    for (const std::string& one : line.references) stated.insert(normalized(one));
  }
  std::vector<Match> out;
  std::map<std::string, std::size_t> places;
  const auto match_of = [&](std::string key, std::string_view written) -> Match& {
    const std::size_t place =
        key.empty() ? out.size() : places.try_emplace(std::move(key), out.size()).first->second;
    return place < out.size() ? out[place] : out.emplace_back(written);
  };
  for (const Booked& one : books) {
    std::string key = normalized(one.reference);
    if (!stated.contains(key) && stated.contains(whole_transfer(key))) key = whole_transfer(key);
    match_of(std::move(key), one.reference).bookings.push_back(one.booking);
  }
  const std::size_t booked = out.size();
  for (const StatementLine& line : lines) {
    std::string_view written = line.references.empty() ? std::string_view() : line.references[0];
    for (const std::string& one : line.references) {
      const auto found = places.find(normalized(one));
      if (found == places.end() || found->second >= booked) continue;
      written = one;
      break;
    }
    Match& match = match_of(normalized(written), written);
    match.reference = written;
    match.lines.push_back(&line);
  }
  return out;
}

}  // namespace

Result<v1::FinanceReconcile::Out> reconcile(const std::vector<StatementLine>& lines,
                                            const std::vector<Booked>& books,
                                            const BookedElsewhere& elsewhere) {
  v1::FinanceReconcile::Out out;
  for (const StatementLine& one : lines) out.statement_fen += one.amount;
  for (const Booked& one : books) out.books_fen += one.booking.amount_fen.value_or(0);
  for (Match& match : match_references(lines, books)) {
    v1::BankDifference difference = compare_sides(match);
    if (difference.kind == "only_statement") {
      for (const std::string& one : match.lines.front()->references) {
        if (!match.bookings.empty()) break;
        TRY(match.bookings, elsewhere(normalized(one)));
      }
      difference = compare_sides(match);
      if (!match.bookings.empty()) difference.kind = "other_month";
    }
    if (difference.kind.empty()) {
      ++out.matched;
    } else {
      out.differences.push_back(std::move(difference));
    }
  }
  constexpr std::array<std::string_view, 5> kKinds{"other_amount", "repeated", "other_month",
                                                   "only_statement", "only_books"};
  std::ranges::stable_sort(out.differences, {}, [&](const v1::BankDifference& one) {
    return std::ranges::find(kKinds, one.kind);
  });
  out.difference_count = out.differences.size();
  return out;
}

}  // namespace baolian::node::finance
