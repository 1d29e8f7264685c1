/// Options that staff have saved for the files of a sender, so that they answer only once. A node
/// and the command line apply them in the same way.
#pragma once

#include "node/runtime/senders/senders_api.h"
#include "node/runtime/senders/table_file.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

struct StoredSender {
  Version<1> version{};
  v1::Sender sender = {};

  FIELDS(StoredSender){FIELD(sender, "as it is listed")};
};
/// The purpose of tables that are no lists of persons.
inline constexpr std::string_view kLogPurpose = "log";
/// By a hash of the normalized name.
inline constexpr Table<Hash, StoredSender> kSenders{179, "senders", TableClass::work};

Result<std::vector<v1::Sender>> saved_senders(const LocalStore& store);

/// The sender with this name; for an empty name that of the member, or one without options.
/// Returns: Errc::bad_argument for an unknown name.
Result<v1::Sender> choose_sender(std::vector<v1::Sender> senders, std::string_view name,
                                 const MemberId& member);
/// Empty if none is saved.
std::string encoding_of_sender(const std::vector<v1::Sender>& senders, std::string_view name);

/// Adds the sender's encoding, and its options for the file's heading and this purpose: the rows
/// that one command takes are those that its opposite must leave. `given` counts more.
input::TableChoices with_saved_choices(input::TableChoices given, const v1::Sender& sender,
                                       const input::OpenTable& file, std::string_view purpose);
/// Returns: Errc::bad_json if the file is valid UTF-8 and not ASCII, although another encoding is
/// saved for its sender.
Result<void> check_saved_encoding(std::string_view saved, std::string_view file);
/// The heading of a sample: the row that `choices` names, or else the widest one without a number.
Result<std::vector<std::string>> heading_of_sample(const input::OpenTable& file,
                                                   const input::TableChoices& choices);

std::vector<ApiRoute> sender_routes();

namespace api {

/// The choices of a request for its file, with those of `given.sender`.
Result<input::TableChoices> with_sender(const ApiCall& call, input::TableChoices given,
                                        std::string_view file,
                                        std::string_view purpose = kLogPurpose);
/// The body of a request in UTF-8, according to its parameters `encoding` and `sender`. nullopt:
/// its reader takes it as it is, since it has no such encoding, or is damaged.
Result<std::optional<std::string>> converted_body(const ApiCall& call);

}  // namespace api
}  // namespace baolian::node
