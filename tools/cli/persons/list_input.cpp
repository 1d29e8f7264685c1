#include "cli/persons/list_input.h"

#include <fmt/format.h>

#include "cli/runtime/sender_commands.h"
#include "cli/runtime/table_options.h"
#include "cli/runtime/task_commands.h"
#include "cli/runtime/terminal.h"
#include "formats/input/table.h"
#include "ledger/genesis.h"
#include "node/insurance/policies/list_confirmation.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::cli {

void add_list_options(CLI::App& command, ListInput& list, input::ListPurpose purpose) {
  add_table_options(command, list.choices, input::meanings_for(purpose));
  add_sender_option(command, list.choices.sender);
  add_accept_option(command, list.accept);
}

Result<OpenList> open_list(const Context& context, const ListInput& list,
                           input::ListPurpose purpose) {
  TRY(const ledger::Genesis genesis, context.genesis());
  TRY(node::TableFile file, node::TableFile::of_path(list.file));
  TRY(input::TableChoices choices,
      with_sender(context, list.choices, file.open, input::purpose_name(purpose)));
  input::ListUse use{purpose, std::move(choices), genesis.person_id_systems, genesis.minor_digits};
  TRY(input::ListReader reader, input::ListReader::open(file.open, use));
  return OpenList{std::move(file), std::move(use), std::move(reader)};
}

Result<void> confirm_preview(const ListInput& list, const node::TableFile& file,
                             const input::ListPreview& preview, Asking asking) {
  TRY(const node::StaffTask task, node::task_of_preview(file, list.choices, preview));
  const Hash& fingerprint = task.subject;
  // What a script prints goes into its log.
  const bool has_person = can_ask_user();
  nlohmann::json shown = node::api::answer_json(
      v1::ShownTask{.task = {.id = task.kind, .kind = task.kind, .subject = task.subject},
                    .facts = node::facts_of_preview(preview, has_person),
                    .choices = task.choices,
                    .fingerprint = fingerprint});
  const auto stop = [&](Errc code, std::string_view why) {
    stop_for_task(std::move(shown));
    return fail(code, std::string(why));
  };
  const bool is_open = asking != Asking::never && !list.accept;
  if (list.accept && *list.accept != fingerprint) {
    return stop(Errc::request_conflict,
                "the file, the options or the results are not those that were accepted, so nothing "
                "was sent");
  }
  if (is_open && preview.needs_accept && !has_person)
    return stop(Errc::bad_argument, node::kUnknownColumns);
  fmt::print(stderr, "{}", facts_text(shown));
  if (asking == Asking::never && preview.needs_accept)
    fmt::print(stderr,
               "A column, row or note is not known, so the import asks, or needs --accept {}\n",
               fingerprint.hex());
  if (!is_open || !has_person || (asking == Asking::for_unknown && !preview.needs_accept))
    return ok();
  if (!user_agrees("Go on with this list?"))
    return fail(Errc::bad_argument, "you did not agree, so nothing was sent");
  TRY(const node::StaffTask now, node::task_of_preview(file, list.choices, preview));
  if (now.subject == fingerprint) return ok();
  return fail(Errc::request_conflict, "the file has changed meanwhile, so nothing was sent");
}

Result<void> confirm_list(const ListInput& list, const OpenList& open, const std::string& action,
                          Asking asking) {
  input::ListPreview preview = open.reader.preview();
  preview.action = input::printable(action);
  return confirm_preview({list.file, open.use.choices, list.accept}, open.file, preview, asking);
}

}  // namespace baolian::cli
