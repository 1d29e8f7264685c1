/// The routes behind the screens of administrators.
#pragma once

#include "node/consortium/administration/backup_list.h"
#include "node/consortium/administration/words.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

inline constexpr Roles kAdministrators = {Role::system_admin, Role::security_admin,
                                          Role::audit_admin};

struct ListFindings {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/findings",
      /// The findings of `baolian node doctor`, and about the backup. `advice` is empty if all is
      /// well.
      .summary = "The state of each part of this node, and what to do.",
      .roles = kAdministrators,
      .retry = Retry::runs_again,
      .names_its_height = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out, (std::vector<Finding>, findings, "those of the doctor, and the backup"));
};

struct ListBackups {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/backups",
      /// The newest comes first. `key_parts` is a hash of the keystore and of the key parts.
      /// `lacks_key_parts`: the newest backup lacks some.
      .summary = "The backups that were made of this node.",
      .roles = kAdministrators,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows of a page; default and at most 1000",
       .is_positive = true),
      (std::optional<std::uint64_t>, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<ListedBackup>, backups, "the newest first"),
      (std::optional<TimeMs>, next, "for `after`; null at the end"),
      (bool, lacks_key_parts, "this node has keys or key parts that the newest backup lacks"));
};

RECORD(ProposalInWords,
    (std::vector<Words>, changes, "a sentence for each"),
    (Words, tolerates, "validators and failures, now and afterwards"),
    (std::vector<Words>, warnings, "effects that are easily overlooked"),
    (std::optional<Objection>, objection, "against this institution's approval"),
    (bool, has_voted, "this institution"));

struct ExplainProposal {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/governance/*",
      .summary = "A proposal in words, with warnings.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (ProposalId, proposal, "its id", .place = Place::path));
  using Out = ProposalInWords;
};

struct CheckNewProposal {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/governance/check",
      .summary = "A proposal in words, with warnings, before it is signed.",
      .roles = {Role::security_admin},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  RECORD(In,
      (std::string, content, "an encoded MembershipPropose, hexadecimal", .is_required = true),
      (std::optional<std::string>, card,
       "the text of the public key file of the institution that it adds"),
      (std::vector<std::string>, cards,
       "the same for several institutions, in the order of the content"));
  RECORD(Out,
      (Inline<ProposalInWords>, told, ""),
      (std::string, fingerprint, "of that file or of all public key files, to compare; or empty"));
};

struct CheckSuspension {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/members/*/suspension",
      /// `objection` is null, or says why the user should stay and whether the administrator may
      /// overrule that.
      .summary = "What speaks against suspending a user.",
      .roles = {Role::security_admin},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (MemberId, member, "its id", .place = Place::path));
  RECORD(Out, (std::optional<Objection>, objection, "null if nothing speaks against it"));
};

struct NameMember {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/members/*/name",
      /// The name has at most 128 bytes. Only this node stores it.
      .summary = "Gives a user a name that only this node keeps.",
      .roles = {Role::security_admin},
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (MemberId, member, "its id", .place = Place::path),
      (std::string, name, "1 to 128 bytes, without invisible characters", .is_required = true));
  RECORD(Out,
      (MemberId, member, "its id"),
      (std::string, name, "as stored"));
};

}  // namespace baolian::node::v1
