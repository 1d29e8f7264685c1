/// Compares a bill with the other valid stays of this hospital, so that no stay is paid twice
/// under two numbers or for two persons.
#pragma once

#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

ComparedStay compared_stay(const Services& services, const fhir::Discharge& discharge,
                           const EncounterId& stay);

/// A fault that the reported version of the stay has too was accepted with it, and is left out.
Result<BillGate::Findings> compare_with_other_stays(const Services& services,
                                                    const ReportedStays& reported,
                                                    const fhir::Discharge& discharge,
                                                    const ReportedStays::Place& place,
                                                    const StaysOfFile& file);

/// Whether the chain will refuse the bill, because another stay than `own` has one of its invoices.
bool is_invoice_taken(const Services& services, const ReportedStays& reported,
                      const fhir::Discharge& discharge, const EncounterId& own,
                      const StaysOfFile& file);

/// Lets later bills of any person find this stay by its invoice numbers, also cancelled ones.
void index_invoices(const Services& services, const fhir::Discharge& discharge,
                    const EncounterId& stay, Changes& changes);
/// The stays that index_invoices() has entered for this number. Returns: as LocalStore::scan().
Result<std::set<EncounterId>> stays_of_invoice(const Services& services, const std::string& bare);
/// As index_invoices(), for the stays that earlier programs reported. It reads them only once.
Result<void> index_earlier_invoices(const Services& services);

/// The id of a resource counts only among one person's stays. A bill does not show that its number
/// is one, so the node keeps that. Durable with the next LocalStore::commit().
void keep_id_as_number(const Services& services, const fhir::Discharge& discharge,
                       const EncounterTag& stay);
bool has_id_as_number(const Services& services, const std::string& number,
                      const std::string& person);

}  // namespace baolian::node
