#pragma once

// Maps between the lab names used in a class and the labs on this machine.

#include "classroom/messages.h"
#include "gui/learn/course/lab_info.h"

#include <optional>
#include <string>

namespace halab::app {

class LabList;

/// Returns the name under which a teacher's lab is assigned to the class.
QString taskNameOf(const LabInfo& lab);

/// Returns the student's installed lab for `task`, or std::nullopt if the lab must be downloaded from the class server.
std::optional<LabInfo> installedLabFor(const LabList& list, const classroom::ClassTask& task);

/// Returns the name under which the student's lab in `folder` is reported to the class. `id` is the ID in the lab's own
/// file.
std::string reportedName(
    const LabList& list, const classroom::ClassTask& task, const QString& folder, const std::string& id);

} // namespace halab::app
