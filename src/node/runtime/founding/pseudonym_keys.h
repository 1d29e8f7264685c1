/// The pseudonym keys of a network (vault/subject_keys.h): which institution may have which, and
/// how a holder passes them on. In a network that was founded from cards, an institution begins
/// with the keys that it created itself.
///
/// | key | keystore entry | created by | may be held by |
/// |---|---|---|---|
/// | of an insurer | subject/ID | that insurer | the insurer, and `others` |
/// | care | subject/0000... | the institution named at founding | `others` |
/// | invoice, day | tag/invoice, tag/day | the same one | `others` |
/// | of an insurer that joined later | joined/ID | that insurer | the insurer, and `others` |
///
/// `others` are all institutions that are not only insurers. The genesis has check values of all
/// keys except the last, whose check value is in the insurer's card.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/keystore.h"
#include "crypto/signing.h"
#include "ledger/genesis.h"
#include "ledger/members.h"
#include "node/runtime/founding/institution_card.h"
#include "vault/subject_keys.h"

namespace baolian::node {

inline constexpr std::string_view kJoinedPrefix = "joined/";  ///< + insurer in hex

struct PseudonymKey {
  std::string entry;      ///< in keystores
  std::string name;       ///< for people: care, invoice, day, or the insurer's public name
  InstitutionId insurer;  ///< zeros for the keys that institutions share
  Hash check;
};

/// All pseudonym keys of a network. `joined` are cards of institutions that joined after the
/// genesis, also below.
std::vector<PseudonymKey> pseudonym_keys(const ledger::Genesis& genesis,
                                         const std::vector<InstitutionCard>& joined = {});

/// Hospitals, pharmacies and authorities derive the pseudonyms of all persons. An insurer that also
/// runs a pharmacy gets no key of another insurer: it could follow that insurer's customers.
bool may_hold(const ledger::Institution& institution, const PseudonymKey& key);

/// Keys of the genesis that the institution may have and has not received.
std::vector<PseudonymKey> missing_keys(const ledger::Genesis& genesis,
                                       const ledger::Institution& self,
                                       const vault::SubjectKeys& held);
/// One sentence for each missing key: what does not work without it, and how to get it. No claim
/// waits for the key of an insurer in `removed`.
std::vector<std::string> missing_key_warnings(const ledger::Genesis& genesis,
                                              const ledger::Institution& self,
                                              const vault::SubjectKeys& held,
                                              const std::set<InstitutionId>& removed = {});

/// The same for insurers that joined later. `members`: those of the present network.
std::vector<std::string> joined_key_warnings(const ledger::Genesis& genesis,
                                             const ledger::Members& members,
                                             const ledger::Institution& self,
                                             const vault::SubjectKeys& held);

struct PassedKey {
  std::string entry;
  Bytes box;

  FIELDS(PassedKey){
      FIELD(entry, at_most(128), "name in keystores"),
      FIELD(box, at_most(256), "the key, sealed to the receiver's vault encryption key"),
  };
};

/// A file with keys for one institution. The gateway of the sender signs it.
struct PassedKeys {
  Version<1> version;
  ChainId chain_id;
  InstitutionId from;
  InstitutionId to;
  std::vector<PassedKey> keys;
  PublicKey signer;
  Signature signature;

  FIELDS(PassedKeys){
      FIELD(chain_id, "the chain of the keys"),    FIELD(from, "institution that passes them on"),
      FIELD(to, "institution that can open them"), FIELD(keys, at_most(1000), "one per key"),
      FIELD(signer, "gateway of the sender"),      FIELD(signature, "over all fields before"),
  };
};

/// Seals keys of the keystore to `to`. `names` are names of PseudonymKey, "own" for the sender's
/// subject key, or "all": every key that the sender has and the receiver may have.
/// Returns: Errc::not_found for a key that the sender lacks or that does not exist;
/// Errc::not_authorized if the receiver may not have it.
Result<PassedKeys> pass_keys(const ledger::Genesis& genesis, const InstitutionId& from,
                             const crypto::Keystore& keystore,
                             const std::vector<std::string>& names, const ledger::Institution& to,
                             const std::vector<InstitutionCard>& joined = {});

/// Adds passed keys to the keystore and returns the names of those that it did not have. `from` is
/// the sender, `self` the receiver, both as in the genesis or in their cards.
/// Returns: Errc::wrong_chain, Errc::not_authorized for keys of another receiver or sender,
/// Errc::bad_signature, Errc::cannot_open, Errc::config_invalid for a key that does not match its
/// check value. The keystore is then unchanged.
Result<std::vector<std::string>> accept_keys(const PassedKeys& passed,
                                             const ledger::Genesis& genesis,
                                             const ledger::Institution& self,
                                             const ledger::Institution& from,
                                             crypto::Keystore& keystore,
                                             const std::vector<InstitutionCard>& joined = {});

Result<PassedKeys> read_passed_keys(std::string_view json);
std::string passed_keys_to_json(const PassedKeys& passed);

}  // namespace baolian::node
