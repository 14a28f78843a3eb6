#pragma once

// Which lab of this machine is the one that a class names.

#include "classroom/messages.h"
#include "gui/learn/course/lab_info.h"

#include <optional>
#include <string>

namespace halab::app {

class LabList;

/// What a teacher's class calls a lab of hers.
QString taskNameOf(const LabInfo& lab);

/// The student's lab for a task, where she needs none from the class.
std::optional<LabInfo> installedLabFor(const LabList& list, const classroom::Task& task);

/// What the class calls the student's lab in this folder, which calls itself `id`.
std::string reportedName(
    const LabList& list, const classroom::Task& task, const QString& folder, const std::string& id);

} // namespace halab::app
