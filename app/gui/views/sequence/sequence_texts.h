#pragma once

// What can be written into the lanes: as much as there is room for.

#include "gui/views/sequence/sequence_layout.h"

#include <QStringList>

namespace halab::app {

/// It is there though nothing happens in view.
bool isLasting(const SequenceItem& item);

/// What a wait says, the longest first.
QStringList waitTexts(const SequenceItem& item, Time now);

/// A text stands beside its picture as far as the next thing in the lane leaves room. None lies on another.
void fitTexts(std::vector<PlacedItem>& placed, const TimeScale& scale, const SequenceSizes& sizes);

} // namespace halab::app
