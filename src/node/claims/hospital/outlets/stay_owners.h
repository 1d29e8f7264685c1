/// For whom a clearing centre has reported each stay. All share its name on the chain.
#pragma once

#include <string>

#include "node/runtime/base/services.h"
#include "node/runtime/tables/office_tables.h"

namespace baolian::node::regions {

/// A hospital or pharmacy of another region, or an outlet. Only both ids together name it.
struct Hospital {
  ChainId chain_id = {};
  InstitutionId id = {};
  std::string region = {};
  std::string name = {};

  FIELDS(Hospital){
      FIELD(chain_id, "of its region"),
      FIELD(id, "on that chain"),
      FIELD(region, at_most(6), "the code of its region"),
      FIELD(name, at_most(128), "as on that chain"),
  };
};

struct OfficeStay {
  Version<1> version = {};
  Hospital hospital = {};
  EncounterId sent_id = {};
  std::string sent_number = {};
  EncounterId id = {};
  std::string number = {};
  std::uint32_t highest_version = 0;
  bool is_cancelled = false;
  Height receipt_height = {};

  FIELDS(OfficeStay){
      FIELD(hospital, "that has sent it"),
      FIELD(sent_id, "on the hospital's chain"),
      FIELD(sent_number, at_most(128), "the hospital's; empty after a restore"),
      FIELD(id, "on this chain; zeros until a bill comes"),
      FIELD(number, at_most(128), "under which the office reports it"),
      FIELD(highest_version, "that has arrived, taken or not"),
      FIELD(is_cancelled, "that version is a reversal"),
      FIELD(receipt_height, "the hospital's block with the last receipt"),
  };
};

/// Keyed hashes, for rows and locks.
Salt hospital_key(const Services& services, const Hospital& hospital);
Salt stay_key(const Services& services, const Hospital& hospital, const EncounterId& sent_id);

/// Durable when it returns.
void keep_office_stay(const Services& services, const OfficeStay& stay);

}  // namespace baolian::node::regions
