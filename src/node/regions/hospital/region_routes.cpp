#include "node/regions/hospital/region_routes.h"

#include <functional>
#include <utility>

#include "node/claims/hospital/counter/counter_routes.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/regions/hospital/stay_exchange.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node::regions {
namespace {

/// Returns the person of the stay.
Result<std::string> check_sendable(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self)
    return fail(Errc::not_found, "this hospital has no such stay");
  if (contracts::is_erased(services.state(), reported->payload.record))
    return refuse(Errc::rejected, contracts::Code::record_erased,
                  "the bill of this stay is erased");
  if (contracts::home_of_stay(services.state(), stay)) return std::string();
  if (has_local_claim(services, stay)) {
    return refuse(Errc::rejected, contracts::Code::stay_has_claims,
                  "the stay has a claim in this region, so policies at home need a claim on paper");
  }
  if (reported->invoices.empty()) return api::bad_body("the bill of this stay is reversed");
  const auto person = ClaimantIndex(services.store).find(stay);
  if (!person) return fail(Errc::not_found, "this node has lost the bill; report it again");
  return *person;
}

/// After an exchange. If its preview had faults, the bill travels once a person has accepted them.
Result<void> send_with_faults(Exporter& exporter, const HomeRegions::Locked& locked,
                              const ApiCall& call, const v1::SendStay::In& in,
                              const ExportSender& sender) {
  TRY(auto bill, read_export(call.services, in.stay));
  if (!bill || bill->task.rejected_version != bill->newest.version ||
      !bill->task.rejection.starts_with(kFaultsAtHome)) {
    return ok();
  }
  ExportTask& task = bill->task;
  const StaffTask faults{
      .kind = "faults_at_home",
      .subject = as_subject(in.stay),
      .facts = {{.name = "bill_version", .text = std::to_string(bill->newest.version)},
                {.name = "region", .text = task.region},
                {.name = "faults", .text = task.rejection.substr(kFaultsAtHome.size())}}};
  TRY(Changes answer,
      call.services.tasks.confirm(call, faults, in.accept,
                                  refuse(ApiCode::confirmation_needed,
                                         "nothing was sent: the office's preview has faults")));
  call.services.store.commit_later(std::move(answer));  // keep() syncs
  task.accepted_version = std::exchange(task.rejected_version, 0);
  exporter.keep(locked, in.stay, task);
  TRY(exporter.exchange(locked, in.stay, sender));
  return ok();
}

Result<Split> send_stay(const RegionRouteParts& parts, const ApiCall& call,
                        const v1::SendStay::In& in) {
  const Services& services = call.services;
  const ExportSender sender{
      .clerk = call.member.member.id, .wait_ms = v1::kSplitWaitMs, .since = services.clock()};
  const auto locked = parts.exporter.lock(in.stay);
  TRY(const std::string person, check_sendable(services, in.stay));
  TRY(auto task, parts.exporter.task_for({in.region, in.form}, in.stay, person));
  if (!task) return api::bad_body("'region' and 'form' must not be empty");
  TRY(record_looks(parts.counter, call, {in.stay}));
  TRY(api::log_action(services, call.member, "stay send " + task->region, in.stay.hex(),
                      api::logged_form(task->form)));
  task->rejected_version = task->first_version = 0;
  parts.exporter.keep(locked, in.stay, *task);
  TRY(parts.exporter.exchange(locked, in.stay, sender));
  TRY(send_with_faults(parts.exporter, locked, call, in, sender));
  TRY(Split split, parts.counter.certified_split(call, in.stay));
  if (split.region && split.region->state == RegionState::not_sent)
    return fail(Errc::rejected, split.region->name + ": " + split.region->note);
  return split;
}

Result<void> check_letters_current(const Services& services, const EncounterId& stay,
                                   std::uint32_t office_version) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (reported && office_version == reported->payload.version) return ok();
  return fail(Errc::busy,
              "the office does not have the newest bill, so its letters are outdated; 'baolian "
              "counter show STAY' says why");
}

Result<v1::FetchHomeLetters::Out> fetch_home_letters(const RegionRouteParts& parts,
                                                     const ApiCall& call,
                                                     const v1::FetchHomeLetters::In& in) {
  const Services& services = call.services;
  TRY(const auto language, api::one_of<contracts::Language>(in.language, "language"));
  TRY(record_looks(parts.counter, call, {in.stay}));
  const auto home = contracts::home_of_stay(services.state(), in.stay);
  if (!home) return fail(Errc::not_found, "this stay has not been sent to another region");
  // The office records each letter that it sends as handed over.
  TRY(const auto task, find_export(services, in.stay));
  TRY(check_letters_current(services, in.stay, task ? task->office_version : 0));
  TRY(api::log_action(services, call.member, "counter print", in.stay.hex(),
                      api::logged_form(in.form)));
  const Message message{
      .kind = MessageKind::print, .stay = in.stay, .form = in.form, .language = language};
  TRY(OfficeReply reply, parts.exporter.client().send(*home, message, call.member.member.id));
  TRY(check_letters_current(services, in.stay, reply.answer.bill_version));
  return v1::FetchHomeLetters::Out{std::move(reply.answer.letters),
                                   std::move(reply.answer.letters_missing)};
}

Result<v1::ListRegions::Out> list_regions(const RegionRouteParts& parts, const ApiCall& call,
                                          const v1::ListRegions::In& /*in*/) {
  TRY(const auto directory, parts.directory.get());
  TRY(auto waiting, parts.exporter.waiting());
  return v1::ListRegions::Out{call.services.chain.chain_id(), directory->regions,
                              std::move(waiting), parts.office.own_entry()};
}

}  // namespace

std::vector<ApiRoute> region_routes(const RegionRouteParts& parts) {
  return {
      v1::route<v1::SendStay>(std::bind_front(send_stay, parts)),
      v1::route<v1::FetchHomeLetters>(std::bind_front(fetch_home_letters, parts)),
      v1::route<v1::ListRegions>(std::bind_front(list_regions, parts)),
      v1::route<v1::ListRegionAccounts>(std::bind_front(&RegionAccounts::list, &parts.accounts)),
      v1::route<v1::NoteRegionTransfer>(
          std::bind_front(&RegionAccounts::note_transfer, &parts.accounts)),
  };
}

}  // namespace baolian::node::regions
