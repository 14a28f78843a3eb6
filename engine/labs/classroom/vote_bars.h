#pragma once

// Turns the votes on a question into the bars that the projector, the class page and the saved results show.

#include "classroom/audience.h"

#include <map>
#include <string>
#include <vector>

namespace halab::classroom {

struct VoteBar {
    std::string label;
    int count = 0;
    bool isRight = false;
};

/// Returns a bar for each choice, or for each number in ascending order. The right answer always has a bar, and the
/// counts add up to those of `tally`, which maps answers to their votes.
std::vector<VoteBar> listVotes(const PollQuestion& question, const std::map<std::string, int>& tally);

/// Like listVotes(), but more than eight different numbers fall into at most nine ranges. A range includes its lower
/// end. The label of the right one ends with the true value.
std::vector<VoteBar> groupVotes(const PollQuestion& question, const std::map<std::string, int>& tally);

} // namespace halab::classroom
