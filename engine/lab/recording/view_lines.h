#pragma once

// Parses the recording line that holds a ViewChange.

#include "lab/recording/fields.h"
#include "lab/recording/lines.h"

namespace halab::lab::recording_lines {

std::optional<RecordedEntry> readView(FieldReader& line, Time start, const BodyOf& bodyOf);

} // namespace halab::lab::recording_lines
