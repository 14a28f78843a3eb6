#pragma once

// Parses the recording line that holds a ViewChange.

#include "lab/recording/fields.h"
#include "lab/recording/lines.h"

namespace halab::lab::recording_lines {

std::optional<RecordedEntry> readViewChange(FieldReader& line, Time start, const BodyLookup& bodyOf);

} // namespace halab::lab::recording_lines
