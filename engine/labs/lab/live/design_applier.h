#pragma once

#include "base/result.h"
#include "exercise/exercise.h"
#include "exercise/lab_command.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Fleet;

/// Makes the nodes of a running cluster match given specs. It starts, stops, reloads and restarts only those that need
/// it.
class DesignApplier {
public:
    /// Both arguments must outlive this object.
    DesignApplier(Exercise& exercise, Fleet& fleet)
        : m_exercise(exercise)
        , m_fleet(fleet)
    {
    }

    /// Returns an error if the change would move or remove something that is switched off or cut off.
    Status checkSite(const Site& site, const std::vector<NodeSpec>& nodes) const;
    Status apply(const Site& site, const std::vector<NodeSpec>& nodes, Actor by);
    /// Applies only the mocks and their files, for a typed change that the user loads separately.
    Status applyMocks(const std::vector<NodeSpec>& nodes, Actor by);

    const std::map<std::string, NodeSpec>& removedNodes() const { return m_removedSpecs; }

private:
    /// Removes the nodes that `specs` lacks, and adds the new ones in its order. Returns the new ones' names.
    std::set<std::string> applyMembership(const std::vector<NodeSpec>& specs, Actor by);
    /// Updates what the mocks answer for, and makes the addresses of all nodes resolve.
    void applyAddresses(const std::vector<NodeSpec>& specs, const std::set<std::string>& added);
    /// Stops a node and keeps its spec. The caller removes it from the exercise.
    void retireNode(const NodeSpec& node, Actor by);
    void startAddedNode(const std::string& node, Actor by);

    Exercise& m_exercise;
    Fleet& m_fleet;
    std::set<std::string> m_removedWhileDown; ///< The removed nodes that stay down when they are restored.
    /// The specs of removed nodes, by node name. Kept alive because the Fleet still refers to them.
    std::map<std::string, NodeSpec> m_removedSpecs;
};

} // namespace halab::lab
