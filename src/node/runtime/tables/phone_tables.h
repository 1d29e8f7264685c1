/// The tables of the registration of phones (docs/spec/portal.md).
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

using PortalQuestions = Number<struct PortalQuestionsTag>;
/// For how many persons the portal has made this node ask the evaluators.
inline constexpr Table<CivilDay, PortalQuestions> kPortalQuestions{98, "portal_questions",
                                                                   TableClass::permanent};

}  // namespace baolian::node
