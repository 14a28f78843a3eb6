#pragma once

// The files of the nodes as documents. Checks and the guide read them all the time, and they hardly ever change.

#include "base/yaml.h"

#include <string>

namespace halab::lab {

/// The first document of a file, as the two servers read it; null where it is none. It lives until the next call: the
/// newest texts are remembered with what was read in them.
const yaml::Node* documentOf(const std::string& text);

} // namespace halab::lab
