// Browser implementation of runBranches(). Runs sequentially, because there are no threads and no fork().

#include "host/branches.h"

namespace halab {

void runBranches(const BranchRunSpec& branches)
{
    for (std::size_t branch = 0; branch < branches.count && !branches.isCancelled(); ++branch)
        branches.onBranchDone(branch, runSingleBranch(branches, branch));
}

} // namespace halab
