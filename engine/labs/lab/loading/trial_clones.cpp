#include "lab/loading/trial_clones.h"

#include <utility>

namespace halab::lab {

Exercise withTrialClones(Exercise exercise, const ScriptedTrial& trial)
{
    constexpr const char* peerNameFlag = "--cluster.peer-name=";
    for (const auto& [name, originalName] : trial.clones) {
        const NodeSpec* original = exercise.node(originalName);
        if (!original || exercise.node(name))
            continue;
        NodeSpec clone = *original;
        clone.name = name;
        clone.start = false;
        clone.publish.clear();
        clone.names.clear();
        for (auto& flag : clone.arguments)
            if (flag.starts_with(peerNameFlag))
                flag = peerNameFlag + name;
        exercise.nodes.push_back(std::move(clone));
    }
    return exercise;
}

} // namespace halab::lab
