#pragma once

// Builds the requests that create silences and alerts, for a step's solution, for replays and for the terminal.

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

http::Request makeJsonPost(std::string_view path, std::string body);
/// Returns the POST to /api/v2/silences.
http::Request makeSilenceRequest(const NewSilence& silence);

} // namespace halab::lab
