/// Lists, shows and answers the tasks of a member's roles.
#pragma once

#include "node/runtime/tasks/staff_tasks.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node {

/// The kind, then "-" and the subject, unless that is the whole node.
std::string task_id(const StaffTask& task);
Result<v1::ShownTask> shown_task(const StaffTasks& tasks, const StaffTask& task);

std::vector<ApiRoute> task_routes();

}  // namespace baolian::node
