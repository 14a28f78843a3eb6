#pragma once

// The platform services that a ClassClient needs: a clock, a random generator and HTTP POST to the class.

#include "host/host.h"

#include <functional>
#include <string>

namespace halab::classroom {

struct Line {
    struct Answer {
        int status = 0; ///< HTTP status code
        std::string body;
    };
    using Answered = std::function<void(const Result<Answer>&)>;

    Clock& clock;
    Random& random;
    /// Posts `body` to a path of the class server. Calls the callback once, asynchronously, unless the returned handle
    /// is destroyed first.
    std::function<Call(const char* path, std::string body, Answered answered)> post;
};

} // namespace halab::classroom
