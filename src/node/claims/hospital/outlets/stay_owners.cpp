#include "node/claims/hospital/outlets/stay_owners.h"

#include <utility>

namespace baolian::node::regions {

Salt hospital_key(const Services& services, const Hospital& hospital) {
  return services.keys.keyed_hash("office hospital",
                                  as_bytes(hospital.chain_id.hex() + hospital.id.hex()));
}

Salt stay_key(const Services& services, const Hospital& hospital, const EncounterId& sent_id) {
  return services.keys.keyed_hash(
      "office stay", as_bytes(hospital.chain_id.hex() + hospital.id.hex() + sent_id.hex()));
}

void keep_office_stay(const Services& services, const OfficeStay& stay) {
  Changes changes;
  changes.put(kOfficeStays, stay.id, stay);
  changes.put(
      kStaysOfHospitals,
      {hospital_key(services, stay.hospital), stay_key(services, stay.hospital, stay.sent_id)},
      stay.id);
  services.store.commit(std::move(changes));
}

}  // namespace baolian::node::regions
