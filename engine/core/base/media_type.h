#pragma once

#include <map>
#include <string>
#include <string_view>

namespace halab {

/// What a Content-Type or Content-Disposition says, as Go's mime.ParseMediaType reads it (1.19), without the parts and
/// character sets that RFC 2231 gives to parameters.
struct MediaType {
    std::string type; ///< in lower case; empty if the fault is here
    std::map<std::string, std::string, std::less<>> parameters; ///< names in lower case; none if one is wrong
    std::string fault; ///< in Go's words: `mime: no media type`; empty if all is well
};

MediaType parseMediaType(std::string_view text);

} // namespace halab
