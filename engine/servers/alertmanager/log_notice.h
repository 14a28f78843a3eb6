#pragma once

// Logs the warnings of the matcher parser.

#include "alertmanager/config/matcher_utf8.h"
#include "host/host.h"

#include <string>

namespace halab::alertmanager {

/// Logs `notice` as a warning. `origin` is where the matchers came from: "config" or "api".
inline void logNotice(Host& host, const MatcherNotice& notice, const char* origin)
{
    Fields fields{{"input", notice.input}, {"origin", std::string(origin)}};
    if (!notice.error.empty()) {
        fields.emplace_back("err", notice.error);
        fields.emplace_back("suggestion", notice.suggestion);
    }
    host.trace().log("warn", "", notice.message, std::move(fields));
}

} // namespace halab::alertmanager
