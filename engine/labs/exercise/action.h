#pragma once

// What "Solve this step" and headless runs do, and what the lab does before the first step.

#include "base/time.h"
#include "exercise/lab_command.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct ScriptedTrial;

/// What a drill of the lab's nodes tries, in the words of drill.
struct DrillWish {
    /// One explicit trial: a failure kind and its targets. A link has two targets; other targets fail together.
    struct Trial {
        std::string failure;
        std::vector<std::string> targets;
    };
    std::vector<std::string> failures, promises;
    std::vector<Trial> trials = {}; ///< If not empty, these are tried instead of `failures`.
    std::vector<std::shared_ptr<const ScriptedTrial>> scriptedTrials = {}; ///< These run after the others.
    std::vector<std::string> omittedNodes = {}; ///< Nodes that do not run in the copy.
    bool startsAllNodes = false; ///< If true, the copy also runs nodes that have `start: false`.
};

struct Action {
    enum class Kind {
        Fault, ///< command: what is done to a node or a link
        Load, ///< command: a reload or restart that a student once did; waits for its end
        SilenceCreate, ///< node, labels: the matchers, duration, comment
        SilenceExpire, ///< node, labels: of the silence's matchers
        SilencesSave, ///< node: all that it has, as a file would hold them
        SilencesImport, ///< node: those that were saved last
        AlertPost, ///< nodes, labels, since, duration: it is over then, 0 = open; every: repeated
        Wait, ///< duration
        RunUntil, ///< id of a check: until it is decided
        UiOpen, ///< id: what
        Answer, ///< id, value
        Round, ///< id: its name, value: its title; it begins
        Play, ///< presses the step's button
        Drill, ///< drill
        BeginTry, ///< clears the leftovers of earlier outages, and notes the state to judge
    };

    Kind kind = Kind::Wait;
    LabCommand command; ///< its nodes: names, roles or {{variables}}
    std::string node; ///< likewise
    std::vector<std::string> nodes; ///< likewise
    std::map<std::string, std::string> labels;
    Duration duration{}, since{}, every{};
    std::string id, value, comment;
    DrillWish drill;
    std::map<std::string, std::string> when; ///< only if these variables have these values
    std::string keyword; ///< Its key in lab.yaml, such as "stop" or "alert.post".
};

} // namespace halab::lab
