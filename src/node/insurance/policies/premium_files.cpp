/// Personal accounts in files. The node never changes the bureau's two tables: what is left of a
/// balance follows from its own journal.
#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <functional>
#include <sstream>
#include <utility>

#include "contracts/calendar.h"
#include "core/file.h"
#include "core/normalized_text.h"
#include "formats/input/sheet.h"
#include "node/insurance/policies/personal_accounts.h"

namespace baolian::node {
namespace {

template <std::size_t N>
bool is_among(std::string_view cell, const std::array<std::string_view, N>& words) {
  const std::string plain = normalized(cell);
  return std::ranges::any_of(words, [&](std::string_view one) { return normalized(one) == plain; });
}

constexpr auto kLinealRelations =
    std::to_array<std::string_view>({"spouse", "parent", "child", "配偶", "父母", "子女"});

/// What a holder agrees to: premiums of one person, for policies of a product that begin in a year.
struct AgreedCover {
  ProductId product;
  std::string year;
  std::string person;
  std::string holder;

  friend auto operator<=>(const AgreedCover&, const AgreedCover&) = default;
};

AgreedCover cover_of_order(const PremiumOrder& order) {
  return {order.product, contracts::civil_date_text(order.from_day).substr(0, 4), order.person,
          order.payer};
}

/// Calls `take` with the cells of each row in the order of `columns`.
Result<void> read_account_table(
    const std::string& path, const std::vector<std::string>& columns,
    const std::function<Result<void>(const std::vector<std::string>&)>& take) {
  std::vector<std::size_t> places;
  const auto is_heading = [&](const std::vector<std::string>& cells) {
    places.clear();
    for (const std::string& name : columns) {
      const auto at = std::ranges::find_if(
          cells, [&](const std::string& cell) { return normalized(cell) == normalized(name); });
      if (at == cells.end()) return false;
      places.push_back(static_cast<std::size_t>(at - cells.begin()));
    }
    return true;
  };
  TRY(input::Sheet sheet, input::Sheet::open(path, is_heading));
  if (!sheet.heading() || !is_heading(sheet.heading()->cells)) {
    return fail(Errc::bad_argument,
                fmt::format("{} needs the heading {}", path, fmt::join(columns, ",")));
  }
  while (true) {
    TRY(const std::optional<input::SheetRow> row, sheet.next());
    if (!row) return ok();
    if (row->fault.empty() && row->is_blank()) continue;
    std::vector<std::string> cells;
    for (const std::size_t place : places) cells.emplace_back(row->cell(place));
    // A refusal is final, so a row that cannot be read must not count as a missing account.
    if (!row->fault.empty() || std::ranges::any_of(cells, input::is_rounded) || !take(cells)) {
      return fail(Errc::bad_argument, fmt::format("{}: line {} cannot be read", path, row->line));
    }
  }
}

class FileAccounts final : public PersonalAccounts {
 public:
  FileAccounts(std::string folder, unsigned minor_digits)
      : folder_(std::move(folder)), minor_digits_(minor_digits) {}

  Result<Outcomes> debit(const InstitutionId&, const std::vector<PremiumOrder>& orders) override {
    TRY(read_tables());
    TRY(open_journal());
    Outcomes out;
    std::string lines;
    for (const PremiumOrder& one : orders) {
      const bool is_new = !taken_.contains(one.policy);
      out[one.policy] = is_new ? judge(one) : PremiumOutcome::done;
      if (!is_new || out[one.policy] != PremiumOutcome::done) continue;
      const Taken taken{cover_of_order(one), one.amount};
      book(one.policy, taken);
      lines += journal_line(one.policy, "debited", taken);
    }
    TRY(append_to_journal(lines));
    return out;
  }

  Result<Outcomes> give_back(const std::vector<PolicyId>& policies) override {
    TRY(open_journal());
    Outcomes out;
    std::string lines;
    for (const PolicyId& policy : policies) {
      out[policy] = PremiumOutcome::done;
      if (const auto taken = unbook(policy)) lines += journal_line(policy, "returned", *taken);
    }
    TRY(append_to_journal(lines));
    return out;
  }

 private:
  struct Taken {
    AgreedCover cover;
    std::uint64_t amount = 0;
  };
  struct Agreement {
    std::uint64_t amount = 0;
    bool is_near = false;
  };

  static std::string journal_line(const PolicyId& policy, std::string_view action,
                                  const Taken& taken) {
    return fmt::format("{},{},{},{},{},{},{}\n", policy.hex(), action, taken.amount,
                       taken.cover.product.hex(), taken.cover.year, taken.cover.person,
                       taken.cover.holder);
  }

  /// The agreement comes first: without it, an insurer learns nothing about a holder.
  PremiumOutcome judge(const PremiumOrder& order) {
    const auto fits = [&](std::uint64_t most, std::uint64_t gone) {
      return order.amount <= most - std::min(most, gone);
    };
    const auto agreed = relatives_.find(cover_of_order(order));
    if (agreed == relatives_.end() || agreed->second.amount == 0 ||
        !fits(agreed->second.amount, used_[agreed->first])) {
      return PremiumOutcome::not_agreed;
    }
    if (!agreed->second.is_near) return PremiumOutcome::kinship;
    const auto balance = balances_.find(order.payer);
    if (balance == balances_.end()) return PremiumOutcome::account;
    return fits(balance->second, spent_[order.payer]) ? PremiumOutcome::done
                                                      : PremiumOutcome::balance;
  }

  void book(const PolicyId& policy, const Taken& taken) {
    if (!taken_.emplace(policy, taken).second) return;
    spent_[taken.cover.holder] += taken.amount;
    used_[taken.cover] += taken.amount;
  }

  std::optional<Taken> unbook(const PolicyId& policy) {
    const auto found = taken_.extract(policy);
    if (!found) return std::nullopt;
    const Taken& taken = found.mapped();
    spent_[taken.cover.holder] -= taken.amount;
    used_[taken.cover] -= taken.amount;
    return taken;
  }

  /// Again only after a change.
  Result<void> read_tables() {
    const std::array paths = {folder_ + "/balances.csv", folder_ + "/relatives.csv"};
    std::error_code missing;
    const std::pair times(std::filesystem::last_write_time(paths[0], missing),
                          std::filesystem::last_write_time(paths[1], missing));
    if (std::exchange(read_at_, std::nullopt) != times) {
      balances_.clear();
      relatives_.clear();
      TRY(read_account_table(paths[0], {"holder", "balance"},
                             std::bind_front(&FileAccounts::take_balance, this)));
      TRY(read_account_table(paths[1],
                             {"holder", "person", "relation", "product", "year", "agreed"},
                             std::bind_front(&FileAccounts::take_relative, this)));
    }
    read_at_ = times;
    return ok();
  }

  Result<void> take_balance(const std::vector<std::string>& cells) {
    TRY(const std::uint64_t amount, input::read_amount(cells[1], minor_digits_));
    balances_[vault::normalize_person_id(cells[0])] = amount;
    return ok();
  }

  Result<void> take_relative(const std::vector<std::string>& cells) {
    TRY(const ProductId product, ProductId::from_hex_text(cells[3]));
    TRY(const std::uint64_t amount, input::read_amount(cells[5], minor_digits_));
    const AgreedCover cover{product, cells[4], vault::normalize_person_id(cells[1]),
                            vault::normalize_person_id(cells[0])};
    if (cover.year.size() != 4 || cover.year.find_first_not_of("0123456789") != std::string::npos) {
      return fail(Errc::bad_argument, "no year");
    }
    relatives_[cover] = {amount,
                         cover.holder == cover.person || is_among(cells[2], kLinealRelations)};
    return ok();
  }

  Result<void> open_journal() {
    if (journal_.is_open()) return ok();
    const std::string path = folder_ + "/debits.csv";
    TRY(files::make_directory(folder_));
    if (!std::filesystem::exists(path)) {
      TRY(files::create_file(path,
                             as_bytes("policy,action,amount_fen,product,year,person,holder\n")));
    }
    files::Descriptor file(::open(path.c_str(), O_RDWR | O_APPEND | O_CLOEXEC));
    TRY(const Bytes content, files::read_all(file.value(), path));
    // A crash can leave a part of the last line. Nobody was told of it.
    const std::string_view whole = as_text(content).substr(0, as_text(content).rfind('\n') + 1);
    if (::ftruncate(file.value(), static_cast<off_t>(whole.size())) != 0) {
      return fail(Errc::io_failed, "cannot write " + path);
    }
    taken_.clear();
    spent_.clear();
    used_.clear();
    std::istringstream lines{std::string(whole)};
    std::string line;
    for (std::size_t number = 1; std::getline(lines, line); ++number) {
      if (number == 1 || replay(line)) continue;
      return fail(Errc::store_corrupt, fmt::format("{}: line {} is damaged", path, number));
    }
    journal_ = std::move(file);
    return ok();
  }

  bool replay(const std::string& line) {
    std::istringstream cells(line);
    std::string id;
    std::string action;
    std::string product_id;
    Taken taken;
    std::getline(std::getline(cells, id, ','), action, ',') >> taken.amount;
    cells.ignore();
    for (std::string* const cell : {&product_id, &taken.cover.year, &taken.cover.person}) {
      std::getline(cells, *cell, ',');
    }
    std::getline(cells, taken.cover.holder);
    const auto policy = PolicyId::from_hex_text(id);
    const auto product = ProductId::from_hex_text(product_id);
    if (!cells || !policy || !product) return false;
    taken.cover.product = *product;
    if (action == "debited") book(*policy, taken);
    return action == "debited" || (action == "returned" && unbook(*policy).has_value());
  }

  /// After a failure the journal is read again, because it decides what was booked.
  Result<void> append_to_journal(const std::string& lines) {
    if (files::write_all(journal_.value(), as_bytes(lines)) && ::fsync(journal_.value()) == 0) {
      return ok();
    }
    journal_ = files::Descriptor();
    return fail(Errc::io_failed, "cannot write " + folder_ + "/debits.csv");
  }

  const std::string folder_;
  const unsigned minor_digits_;
  std::optional<std::pair<std::filesystem::file_time_type, std::filesystem::file_time_type>>
      read_at_;
  std::map<std::string, std::uint64_t> balances_;
  std::map<AgreedCover, Agreement> relatives_;
  files::Descriptor journal_;
  std::map<PolicyId, Taken> taken_;
  std::map<std::string, std::uint64_t> spent_;  ///< by holder
  std::map<AgreedCover, std::uint64_t> used_;
};

}  // namespace

std::unique_ptr<PersonalAccounts> accounts_in_files(std::string folder, unsigned minor_digits) {
  return std::make_unique<FileAccounts>(std::move(folder), minor_digits);
}

}  // namespace baolian::node
