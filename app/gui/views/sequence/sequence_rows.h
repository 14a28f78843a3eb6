#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"
#include "gui/views/sequence/sequence_item.h"

#include <deque>

namespace halab::app {

/// Returns a row for each node and each cut link, with the `items` between `from` and `to`. A message appears in the
/// row of its recipient. Items in progress extend to `now`.
std::vector<Lane> makeSequenceRows(
    const std::deque<SequenceItem>& items, const lab::Snapshot& snapshot, Time from, Time to, Time now);

} // namespace halab::app
