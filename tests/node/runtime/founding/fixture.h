/// Institutions that made their keys in directories of their own.
#pragma once

#include <string>
#include <vector>

#include "core/file.h"
#include "ledger/fixture.h"
#include "node/runtime/base/config.h"
#include "node/runtime/founding/first_genesis.h"
#include "node/runtime/founding/institution_directory.h"
#include "support/catch.h"

namespace baolian::node::test {

using ledger::InstitutionKind;

inline NewInstitution wanted(const std::string& directory, const std::string& slug,
                             std::vector<InstitutionKind> kinds) {
  NewInstitution out;
  out.directory = directory;
  out.plan.slug = slug;
  out.plan.name = "Name of " + slug;
  out.plan.kinds = std::move(kinds);
  out.plan.region = "999999";
  out.plan.provider_codes = {"H99999900001"};
  out.addresses.host = "192.0.2.1";
  out.keystore_cost = crypto::Keystore::Cost::test;
  return out;
}

inline crypto::Keystore keystore_of(const InstitutionFiles& files) {
  const Config config = load_config(files.config_file).value();
  Bytes word = files::read_file(config.passphrase_file).value();
  word.pop_back();  // the line break
  return crypto::Keystore::load(config.keystore_file, crypto::Secret::copy_of(word)).value();
}

struct Founders {
  ledger::test::TemporaryDirectory directory;
  std::vector<InstitutionFiles> files;

  Founders() {
    for (const auto& [slug, kind] : std::vector<std::pair<std::string, InstitutionKind>>{
             {"hospital-a", InstitutionKind::hospital},
             {"hospital-b", InstitutionKind::hospital},
             {"insurer-a", InstitutionKind::insurer},
             {"insurer-b", InstitutionKind::insurer},
             {"bureau", InstitutionKind::medical_insurance}}) {
      NewInstitution one = wanted(path(slug), slug, {kind});
      if (slug == "bureau") one.plan.kinds.push_back(InstitutionKind::regulator);
      one.addresses.host = "192.0.2." + std::to_string(11 + files.size());
      one.plan.votes = slug != "bureau";
      auto made = create_institution(one);
      INFO(slug);
      REQUIRE(made.has_value());
      files.push_back(*std::move(made));
    }
  }
  std::string path(const std::string& slug) const { return directory.path() + "/" + slug; }
  std::vector<InstitutionCard> cards() const {
    std::vector<InstitutionCard> out;
    for (const auto& one : files) out.push_back(one.card);
    return out;
  }
  crypto::Keystore keystore(std::size_t index) const { return keystore_of(files[index]); }
};

inline constexpr std::size_t kHospitalA = 0;
inline constexpr std::size_t kHospitalB = 1;
inline constexpr std::size_t kInsurerA = 2;
inline constexpr std::size_t kInsurerB = 3;
inline constexpr std::size_t kBureau = 4;

/// For tests that only read.
inline const Founders& founders() {
  static const Founders made;
  return made;
}

/// As in the card of an institution that founded a network of protocol version 1 or 2.
inline void name_shared_keys(InstitutionCard& card) {
  card.subject_key_checks.insert(card.subject_key_checks.begin(), {InstitutionId{}, Hash{}});
  card.invoice_tag_check = card.day_tag_check = Hash{};
}

/// A card with a change of its content, signed again by a new node and administrator.
template <typename Change>
Result<InstitutionCard> signed_again(InstitutionCard card, Change change) {
  const auto administrator = crypto::make_signer(crypto::new_seed());
  const auto node = crypto::make_signer(crypto::new_seed());
  for (ledger::Member& member : card.institution.members) {
    if (member.roles == std::vector{ledger::Role::security_admin}) {
      member.signing_key = administrator->public_key();
    }
  }
  card.institution.nodes.front().consensus_key = node->public_key();
  change(card);
  return make_card(std::move(card), {administrator.get(), node.get()});
}

}  // namespace baolian::node::test
