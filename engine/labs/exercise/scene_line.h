#pragma once

#include <string>

namespace halab::lab {

/// One line of an excerpt of files or flags.
struct SceneLine {
    enum class Kind { Heading, Context, Marked, Added, Removed };

    Kind kind = Kind::Context;
    std::string text;
    std::string comment = {}; ///< Follows `text`, and names the real default of an interval that the lab has changed.

    bool operator==(const SceneLine&) const = default;
};

} // namespace halab::lab
