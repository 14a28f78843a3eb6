// Browser implementation of runBranches(). Runs sequentially, because there are no threads and no fork().

#include "host/branches.h"

namespace halab {

void branchOut(const Branches& branches)
{
    for (std::size_t branch = 0; branch < branches.count && !branches.isCalledOff(); ++branch)
        branches.done(branch, playBranch(branches, branch));
}

} // namespace halab
