#pragma once

// Collects, for each step of an exercise, the student's changes to files and flags and the reloads and restarts that
// loaded them. JournaledSession fills it, and pilot/replay_plan.h repeats it in a later sitting.

#include "exercise/lab_command.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab::journal {

/// Returns true if the reload or restart `load` makes its node use `edit`.
bool loadsEdit(const LabCommand& load, const LabCommand& edit);

class EditLog {
public:
    using Commands = std::shared_ptr<const std::vector<LabCommand>>;

    /// Adds an edit, or a reload or restart. Ignores any other command, and a load for which no edit is waiting.
    void add(const std::string& stepId, const LabCommand& command);
    /// Returns the commands of a step, or nullptr. The pointer changes whenever the commands do.
    Commands ofStep(const std::string& stepId) const;

private:
    std::map<std::string, Commands> m_commandsByStep;
    std::vector<LabCommand> m_unloaded; ///< One edit for the files, and one for the flags, of each node that has some.
};

} // namespace halab::lab::journal
