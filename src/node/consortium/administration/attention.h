/// The order in which people read lists of nodes and institutions.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>

#include "node/runtime/api/answer_members.h"

namespace baolian::node {

/// The list `list` of an answer: the lowest rank first, and equal ranks by their member `name`.
inline nlohmann::json ranked_rows(const nlohmann::json& answer, const char* list, const char* name,
                                  int (*rank)(const nlohmann::json&)) {
  std::multimap<std::pair<int, std::string>, nlohmann::json> sorted;
  for (const auto& row : answer.value(list, nlohmann::json::array())) {
    sorted.emplace(std::pair{rank(row), exact_text_at(row, name)}, row);
  }
  nlohmann::json out = nlohmann::json::array();
  for (const auto& one : sorted) out.push_back(one.second);
  return out;
}

inline bool peer_answers(const nlohmann::json& peer) {
  return peer.value("answers", peer.value("connected", false));
}

/// Of the peers that fail: validators, others that this node needs, the rest. Then those that work.
inline nlohmann::json ranked_peers(const nlohmann::json& status) {
  return ranked_rows(status, "peers", "name", [](const nlohmann::json& peer) {
    if (peer_answers(peer) && exact_text_at(peer, "no_vote_because").empty()) return 3;
    if (peer.value("validator", false)) return 0;
    return exact_text_at(peer, "needed_as").empty() ? 2 : 1;
  });
}

}  // namespace baolian::node
