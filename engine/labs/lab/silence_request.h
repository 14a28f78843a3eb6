#pragma once

// Builds the request that creates a silence, for a step's solution and for the terminal.

#include "base/time.h"
#include "host/http/message.h"
#include "model/matcher.h"

#include <string>
#include <vector>

namespace halab::lab {

struct NewSilence {
    std::vector<model::Matcher> matchers;
    Time startsAt, endsAt;
    std::string createdBy, comment;
};

/// Returns the POST to /api/v2/silences.
http::Request makeSilenceRequest(const NewSilence& silence);

} // namespace halab::lab
