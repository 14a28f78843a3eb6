#pragma once

// The kinds of step that lab.yaml offers. Code asks a step's kind for a property, and never for its keyword. To add a
// kind, add a row in step_kind.cpp.

#include <span>
#include <string_view>

namespace halab::lab {

struct StepKind {
    std::string_view keyword = {}; ///< The value of `kind` in lab.yaml.
    /// True if the student acts on the lab. No check fails before the first action, and no `fail` text is shown.
    bool asksForCommands = false;
    /// True if the step never stays failed. Each action restarts its checks, and later steps wait for it.
    bool isOpenEnded = false;
    /// True if the student edits files or flags. An edit reopens the checks that it makes false, and is kept when the
    /// step is tried again.
    bool judgesEdits = false;
    /// True if the student has to find a cause, which no view or form may give away before the step is done.
    bool hidesCause = false;
    /// True if the step watches the effect of the previous step, so that the student may repeat that step's commands.
    bool watchesPreviousStep = false;
    bool onlyAsksQuestions = false; ///< True if the student needs only the guide, and not the picture.
    bool isPrediction = false; ///< True if any answer passes, and is later compared with the outcome.
    bool hasTimedVerdict = true; ///< False if the moment at which a check passes says nothing about the cluster.
    bool hasMoveRules = false; ///< True if the step has `moves`, and counts the student's actions.
};

std::span<const StepKind> stepKinds();
/// Returns the kind with this keyword, which must be among stepKinds().
const StepKind& stepKindNamed(std::string_view keyword);

} // namespace halab::lab
