#pragma once

#include <map>
#include <string>

namespace halab::lab {

/// An event of the trace. Empty members are not asked for.
struct EventPattern {
    std::string kind; ///< a word of host/vocabulary.h
    std::string at; ///< the node where it happened; a role is allowed
    std::string reason;
    /// from, to, by, node_kind, … equal to the event's; "matchers" and "labels" by containing
    std::map<std::string, std::string> fields;
};

} // namespace halab::lab
