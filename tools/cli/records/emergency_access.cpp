#include "cli/records/emergency_access.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/records/emergency/emergency_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_patient_records(const json& answer) {
  input::Table table({{"record"}, {"day"}, {"custodian"}, {"class"}, {"level"}, {"opens with"}});
  for (const json& one : answer["records"]) {
    const char* command = one.value("is_here", false) ? "record read" : "record request";
    table.add_row({text_at(one, "record"), text_at(one, "day"), text_at(one, "custodian_name"),
                   one.value("is_source", false) ? "source of a bill" : text_at(one, "class"),
                   text_at(one, "level"), one.value("opens", false) ? command : "a consent only"});
  }
  fmt::print("{}", answer["records"].empty() ? "No record was found.\n" : table.text());
  for (const json& one : answer["left_out"])
    fmt::print("{}\n", input::printable(one.get<std::string>()));
}

void print_emergency_counts(const json& answer) {
  input::Table table({{"hospital"}, {"user"}, {"accesses"}, {"records"}});
  std::uint64_t total = 0;
  for (const json& hospital : answer["hospitals"]) {
    total += number_at(hospital, "accesses");
    table.add_row({text_at(hospital, "hospital_name"), "all", text_at(hospital, "accesses"), ""});
    for (const json& one : hospital["members"]) {
      table.add_row(
          {"", text_at(one, "member"), text_at(one, "accesses"), text_at(one, "records")});
    }
  }
  if (!answer.value("complete", false)) {
    fmt::print("INCOMPLETE: this node lacks blocks of the month, so there may be more.\n");
  }
  fmt::print("Emergency accesses in {}: {}\n{}", text_at(answer, "month"), total,
             total > 0 ? table.text() : "");
}

}  // namespace

std::string treatment_text(const json& treatment, const std::string& language) {
  const auto say = [&](const char* en, const char* zh) { return language == "zh" ? zh : en; };
  input::Table diagnoses({{say("diagnosis", "诊断")},
                          {say("role", "类别")},
                          {say("other codes", "其他编码")},
                          {say("code system", "编码体系")}});
  for (const json& one : treatment["diagnoses"]) {
    diagnoses.add_row({text_at(one, "code"),
                       one["role"] == "principal" ? say("principal", "主要诊断") : "",
                       listed(one["other_codes"]), text_at(one, "system")});
  }
  input::Table items({{say("day", "日期")},
                      {say("item", "项目")},
                      {say("billed units", "计费数量")},
                      {say("code", "编码")}});
  for (const json& one : treatment["items"]) {
    const char* returned = one.value("returned", false) ? say("RETURNED: ", "已退：") : "";
    items.add_row({text_at(one, "day"), returned + text_at(one, "name"), text_at(one, "quantity"),
                   text_at(one, "code")});
  }
  const char* lacking = say("The source document has further diagnoses, without a code.\n",
                            "原始单据中另有未编码的诊断。\n");
  return fmt::format("{} {} {}  {}\n\n{}{}\n{}", text_at(treatment, "admitted"), say("to", "至"),
                     text_at(treatment, "discharged"), text_at(treatment, "department"),
                     diagnoses.text(), treatment.value("lacks_diagnoses", false) ? lacking : "",
                     items.text());
}

void add_record_find_command(CLI::App& record_group, Context& context) {
  add_command<v1::FindRecords>(
      record_group, context,
      {"find",
       "A patient's records; the question is recorded",
       "With --consented or --emergency it also lists those of other hospitals and "
       "pharmacies.\n\nExample:\n"
       "  baolian record find --person-file - --emergency \"unconscious, no relatives\"",
       {{"--person", "--emergency: why the patient cannot consent", "--consented"}}},
      print_patient_records)
      .get_option("--consented")
      ->excludes("--emergency");
}

void add_emergencies_command(CLI::App& audit_group, Context& context) {
  add_command<v1::CountEmergencies>(
      audit_group, context,
      {"emergencies", "Emergency accesses by hospital and doctor",
       "A hospital sees its own, a bureau or regulator all.\n\nExample:\n  baolian audit "
       "emergencies --month 2027-03"},
      print_emergency_counts);
}

}  // namespace baolian::cli
