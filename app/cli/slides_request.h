#pragma once

// Passes `halab run --slides` from halab, which checks the command line, to halab-window, which has the fonts.

#include "cli/commands.h"
#include "lab/session.h"

#include <string>
#include <vector>

namespace halab::app {

struct SlidesRequest {
    std::vector<std::string> names; ///< A track or labs, as planNamedTalk() takes them.
    lab::SessionOptions lab; ///< Only the runtime, the timing and the seed are passed on.
    std::string language, path;
    bool hasNotes = false;
};

/// Replaces this process with halab-window, which writes the slides. Returns an exit code only if that fails.
int requestSlides(const SlidesRequest& request);
/// Parses the arguments that requestSlides() passes after the word "slides".
Result<SlidesRequest> parseSlidesArguments(const Arguments& arguments);

} // namespace halab::app
