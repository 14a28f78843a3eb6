#pragma once

// Formats a comparison of two recordings for RecordingPage.

#include "lab/recording/recording.h"

#include <QString>

namespace halab::app {

/// Returns HTML that compares two recordings of a lab: the points and time of each check, and the first event that
/// differs. The names are the column headings. Returns an error if the recordings are of different labs.
Result<QString> formatRecordingComparison(
    const lab::Recording& first, const lab::Recording& second, const QString& firstName, const QString& secondName);

} // namespace halab::app
