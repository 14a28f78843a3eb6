#pragma once

// How far a student has got in an exercise, to go on with at another time. The lab plays the steps that are done once
// more, so that the cluster is as it was, and gives the points back.

#include "base/result.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace halab::lab {

struct GuideView;

struct SavedStep {
    std::string id;
    bool solved = false, skipped = false;
    std::map<std::string, int> points; ///< by check
    std::map<std::string, std::string> answers; ///< by question
};

struct SavedRun {
    std::string timing;
    std::uint64_t seed = 0; ///< by which it hides what is to be found; 0 = the lab's
    std::vector<SavedStep> steps; ///< the finished ones, from the first on
    int hintCost = 0;
    std::vector<int> hints = {}; ///< shown in the step after these, and paid for already

    int score() const;
};

/// What there is to save of a lab that is under way. No steps: nothing yet, or nothing more.
SavedRun savedRunOf(const GuideView& guide, const std::string& timing, std::uint64_t seed = 0);

std::string toJson(const SavedRun& run);
Result<SavedRun> savedRunFrom(const std::string& text);

} // namespace halab::lab
