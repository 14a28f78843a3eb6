#pragma once

#include "lab/recording/recording.h"

#include <QString>

namespace halab::app {

/// Two runs of one lab side by side, as a page of our own: points and times by check, and the first thing that went
/// another way. `name` and `otherName` head the columns. Fails where these are runs of different labs.
Result<QString> comparisonOf(
    const lab::Recording& one, const lab::Recording& other, const QString& name, const QString& otherName);

} // namespace halab::app
