#pragma once

// Chooses and positions the labels of the sequence diagram to fit the available space.

#include "gui/views/sequence/sequence_layout.h"

#include <QStringList>

namespace halab::app {

/// Returns true for a downtime or link cut, which is displayed even if it began before the visible range.
bool isOutageItem(const SequenceItem& item);

/// Returns alternative labels for a waiting period in the sequence diagram, longest first. An example is "waits for
/// position 0: 3 s".
QStringList waitLabels(const SequenceItem& item, Time now);

/// Places each label beside its icon if it fits before the next item in the lane. Removes labels that don't fit or
/// would overlap.
void fitSequenceLabels(std::vector<PlacedSequenceItem>& placed, const TimeScale& scale, const SequenceSizes& sizes);

} // namespace halab::app
