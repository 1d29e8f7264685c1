/// The routes that publish products, lists and code maps.
#pragma once

#include "contracts/adjudication/product.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(PublicationChoices,
    (std::optional<std::string>, product, "its id; default: a new one"),
    (std::optional<std::uint64_t>, version, "from 1; default: 1"),
    (bool, foreign_lists, "accepts lists that another insurer keeps"),
    (bool, change_cover_basis, "accepts another cover basis than the version before has"));

struct PublishProduct {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/products",
      /// `POST /v1/products/check` makes `content_base64` from a product file. `cosignatures` has
      /// one of each co-insurer, for the [registration](#post-v1productsregistration); more than
      /// four co-insurers approve the product afterwards. Without
      /// `content_base64`, the route needs `premium_sources`, `from` and `to`, and nobody can ever
      /// decide the product's claims.
      .summary = "Publishes an insurance product.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (std::optional<std::string_view>, content_base64,
       "the canonical terms; if missing, the product has none"),
      (Inline<PublicationChoices>, choices, ""),
      (std::vector<std::string>, cosignatures, "one of each co-insurer; hexadecimal"),
      (std::string, content_hash, "not read"),
      (std::optional<std::string>, cover_basis,
       "without terms: which date must be covered; default: discharge"),
      (bool, per_claim_authorization, "without terms: each claim needs a consent"),
      (std::optional<std::uint64_t>, payer_rank,
       "without terms: its place among payers, 0 to 1000; default: 10"),
      (std::vector<std::string>, premium_sources, "without terms: how premiums may be paid"),
      (std::optional<std::string>, from, "without terms: first day on which cover may start"),
      (std::optional<std::string>, to, "last one"));
  RECORD(Out,
      (Inline<WriteReceipt>, written, ""),
      (ProductId, product, "its id"),
      (Omitted<std::uint32_t>, version, "of a product with terms"),
      (Omitted<Hash>, content, "hash of the terms"),
      (Omitted<bool>, awaits_approval, "it has more than four co-insurers, who approve it next"));
};

struct ShowRegistration {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/products/registration",
      /// A co-insurer cosigns `registration_base64` as countersigner, valid for at most
      /// `signature_ms`. `institution` names the lead insurer, if that is another one. A `share` is
      /// in parts per million.
      .summary = "What the co-insurers of a product sign. Stores nothing.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string_view, content_base64, "the canonical terms", .is_required = true),
      (Inline<PublicationChoices>, choices, ""),
      (std::optional<std::string>, institution, "the lead insurer; default: this one"));
  RECORD(Sharer,
      (InstitutionId, institution, "an insurer"),
      (std::string, name, "its name"),
      (std::uint32_t, share, "parts per million"));
  RECORD(Out,
      (InstitutionId, institution, "the lead insurer"),
      (std::string, institution_name, "its name"),
      (ProductId, product, "its id"),
      (std::uint32_t, version, "from 1"),
      (Hash, content, "hash of the terms"),
      (contracts::BothLanguages, name, "of the product"),
      (std::string, terms, "the text of the product's file"),
      (std::vector<Sharer>, sharers, "co-insurers, who must sign; the lead pays the rest"),
      (std::optional<std::uint32_t>, own_share, "of this institution; null for the lead insurer"),
      (bool, may_sign, "the caller may sign for a co-insurer"),
      (std::string, registration_base64, "the content of the operation"),
      (std::uint64_t, signature_ms, "how long a signature is valid"));
};

struct ApproveProduct {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/products/*/approve",
      /// For a product with more than four co-insurers. The node publishes a public file of the
      /// type `share`. Nothing is written if this insurer has approved these terms already.
      .summary = "Approves the terms of a published product as its co-insurer.",
      .roles = {Role::compliance, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (ProductId, product, "its id", .place = Place::path),
      (std::optional<std::uint64_t>, version, "from 1; default: 1"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (ProductId, product, "its id"),
      (std::uint32_t, version, "from 1"),
      (std::uint32_t, share, "of this insurer, in parts per million"));
};

struct PublishCatalog {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/catalog",
      /// Insurers publish only lists, and adjusters only a list's version 1. `version` is the
      /// list's next one; a map needs no `catalog`. The answer is `unchanged` if the list already
      /// has these entries.
      .summary = "Publishes a code map or a list.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (std::string_view, content_base64, "the canonical list or code map", .is_required = true),
      (std::optional<std::string>, catalog, "its id; default for a code map: a new one"),
      (std::optional<std::uint64_t>, version,
       "from 1; default: the next one of a list, 1 for a code map"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (CatalogId, catalog, "its id"),
      (std::uint32_t, version, "from 1"),
      (Hash, content, "its hash"),
      (Omitted<bool>, unchanged, "this version has the content already, so nothing was written"));
};

struct CheckListFile {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/catalog/check",
      /// `is_published`: a version of the list already has this content.
      .summary = "Checks a list's file and gives its canonical form. Stores nothing.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(In, (std::string_view, file_base64, "the list's file", .is_required = true));
  RECORD(Out,
      (CatalogId, catalog, "its id"),
      (contracts::BothLanguages, name, "for people"),
      (std::uint64_t, entries, "how many it has"),
      (std::string, content_base64, "for POST /v1/catalog"),
      (bool, is_published, "a version of the list already has this content"));
};

struct ShowCatalog {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/catalog/*",
      .summary = "The versions of a list or a code map.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (CatalogId, catalog, "the id of the list or code map", .place = Place::path));
  RECORD(Row,
      (std::uint64_t, version, "from 1"),
      (Hash, content, "its hash"),
      (TimeMs, published_ms, "block time"));
  RECORD(Out,
      (CatalogId, catalog, "its id"),
      (std::string, kind, "code_map, or the kind of the list"),
      (InstitutionId, publisher, "of its first version"),
      (std::string, publisher_name, "its name"),
      (std::vector<Row>, versions, "the oldest first"));
};

}  // namespace baolian::node::v1
