/// The table of requests for erasure. src/node/erasure/erasure_tasks.h defines its value.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct TasksOfPerson;

/// By a keyed hash of the number. A person has one row, so that keys do not link visits.
inline constexpr Table<Salt, TasksOfPerson> kErasureTasks{105, "erasure_tasks", TableClass::work};

}  // namespace baolian::node
