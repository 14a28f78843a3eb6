#pragma once

// Shows what a pair gains, what stays single, and how to roll it out.

#include "pairing/pair.h"

#include <QWidget>

namespace halab::app {

QWidget* makePairSummaryView(const pairing::PairResult& result, QWidget* parent);

} // namespace halab::app
