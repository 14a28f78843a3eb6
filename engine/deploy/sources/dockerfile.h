#pragma once

// Images that are made from one of the two programs' own: a Dockerfile that copies a configuration into it.

#include "deploy/sources/container.h"

#include <string>

namespace halab::deploy {

/// Puts what the last stage of a Dockerfile says under what is known about the container: its image becomes the one
/// that the stage starts from. `context` is the folder that it copies from. A file that is not at hand is a gap.
void addBuilt(Reading& reading, const std::string& dockerfile, const std::string& context, Container& container);

} // namespace halab::deploy
