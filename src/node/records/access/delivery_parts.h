/// Deliveries of records that are sent in parts, because a record can be larger than a frame.
///
/// The sender sends the first, small part. The receiver then asks for the others, a few at a time
/// (PartsWanted), and asks again for those that do not arrive. So nothing is sent twice, and the
/// amount under way follows the line.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>

#include "node/runtime/mesh/institution_messages.h"

namespace baolian::node {

// The API's answer while a record arrives: "granted; 3 of 15 parts of the record have arrived".
inline constexpr std::string_view kGranted = "granted; ";
inline constexpr std::string_view kPartsArrived = " parts of the record have arrived";

/// Between two calls of work() while a delivery is under way.
inline constexpr std::uint64_t kDeliveryStepMs = 500;

/// Puts arriving deliveries together.
///
/// Bounds:  kShareBytes for each sender, by the size that the first part declares. A delivery that
///          stands still for kStandStillMs is dropped.
/// Threads: one, or guarded by the owner.
class IncomingDeliveries {
 public:
  static constexpr std::size_t kShareBytes = 96 * 1024 * 1024;  ///< the largest record and more
  static constexpr std::uint64_t kStandStillMs = 10 * 60'000;

  using Ask = std::function<void(const InstitutionId& from, const PartsWanted& wanted)>;
  explicit IncomingDeliveries(Ask ask) : ask_(std::move(ask)) {}

  bool contains(const InstitutionId& from, const GrantId& grant) const {
    return deliveries_.contains({from, grant});
  }
  bool empty() const { return deliveries_.empty(); }
  /// Adds a part. Returns the delivery if nothing is missing any more. Drops a part that is
  /// malformed or for which the sender's share has no room: it is sent again.
  std::optional<Bytes> add(const InstitutionId& from, DeliveryPart part, std::uint64_t now_ms);
  /// Asks again for parts that did not arrive.
  void work(std::uint64_t now_ms);

  struct Progress {
    std::size_t arrived = 0;
    std::size_t count = 0;  ///< parts; 0: nothing has arrived
    std::uint64_t moved_at_ms = 0;
  };
  Progress progress(const GrantId& grant) const;

 private:
  struct Delivery {
    std::size_t count = 0;
    std::map<std::uint16_t, Bytes> parts;
    std::map<std::uint16_t, std::uint64_t> asked;  ///< with the time
    std::uint64_t moved_at_ms = 0;                 ///< when the last part arrived
  };
  /// What is known of the line from a sender.
  struct Line {
    std::size_t parts_at_once = 2;  ///< one is sent while the next one is asked for
    std::uint64_t patience_ms = 10'000;
    std::uint64_t heard_at_ms = 0;
  };
  bool has_room(const InstitutionId& from, std::size_t count) const;
  void measure(Line& line, std::uint64_t took_ms);
  void ask_more(const InstitutionId& from, std::uint64_t now_ms);

  const Ask ask_;
  std::map<std::pair<InstitutionId, GrantId>, Delivery> deliveries_;
  std::map<InstitutionId, Line> lines_;
};

/// Sends deliveries until their owner removes them.
///
/// Bounds:  one large delivery in memory for each receiver.
/// Threads: one.
class OutgoingDeliveries {
 public:
  struct Outgoing {
    InstitutionId to;
    std::function<std::optional<Bytes>()> load;  ///< canonical vault::Delivery; may fail for now
    std::function<Bytes(DeliveryPart)> encode;   ///< the message that carries a part
  };
  struct Ports {
    std::function<void(const InstitutionId& to, Bytes message)> send;
    std::function<bool(const InstitutionId&)> is_there;  ///< whether it can answer now
  };
  explicit OutgoingDeliveries(Ports ports) : ports_(std::move(ports)) {}

  /// Sends a delivery, or the first part of a large one. Does nothing if it is there.
  void add(const GrantId& grant, Outgoing what, std::uint64_t now_ms);
  void remove(const GrantId& grant);
  void on_wanted(const InstitutionId& from, const PartsWanted& wanted, std::uint64_t now_ms);
  /// Sends the requested parts. Restarts a delivery if its receiver does not answer.
  void work(std::uint64_t now_ms);

 private:
  struct Sending {
    Outgoing what;
    std::size_t count = 0;  ///< parts; 0: not loaded yet
    std::set<std::uint16_t> wanted;
    std::uint64_t again_at_ms = 0;  ///< when the first part is sent again
    std::uint64_t pause_ms = 0;
  };
  struct Loaded {
    GrantId grant;
    std::shared_ptr<const Bytes> delivery;
  };
  bool may_load(const GrantId& grant, const Sending& sending, std::uint64_t now_ms);
  std::shared_ptr<const Bytes> load(const GrantId& grant, Sending& sending);
  void send_part(const GrantId& grant, const Sending& sending, BytesView delivery,
                 std::uint16_t index) const;
  void send_first(const GrantId& grant, Sending& sending, std::uint64_t now_ms);
  void send_wanted(const GrantId& grant, Sending& sending, std::uint64_t now_ms);

  const Ports ports_;
  std::map<GrantId, Sending> sending_;
  std::map<InstitutionId, Loaded> loaded_;  ///< the last large delivery to each receiver
  std::map<InstitutionId, std::uint64_t> loaded_again_ms_;
};

}  // namespace baolian::node
