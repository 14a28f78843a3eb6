#pragma once

// The platform services that a ClassClient needs: a clock, a random generator and HTTP POST to the class.

#include "host/host.h"

#include <functional>
#include <string>

namespace halab::classroom {

struct ClassTransport {
    struct Response {
        int status = 0; ///< HTTP status code
        std::string body;
    };
    using ResponseCallback = std::function<void(const Result<Response>&)>;

    Clock& clock;
    Random& random;
    /// Posts `body` to a path of the class server. Calls the callback once, asynchronously, unless the returned handle
    /// is destroyed first.
    std::function<Call(const char* path, std::string body, ResponseCallback onResponse)> post;
};

} // namespace halab::classroom
