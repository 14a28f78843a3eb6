#pragma once

#include <map>
#include <string>

namespace halab::lab {

/// A pattern that matches trace events. Empty members match anything.
struct EventPattern {
    std::string kind; ///< An event kind from host/vocabulary.h.
    std::string node; ///< The name or role of the node on which the event happened.
    std::string reason;
    /// The values that a matching event must have, keyed by field name, such as "from", "to", "by" or "node_kind". The
    /// event's "matchers" and "labels" fields need only contain the given value. Other fields must equal the value.
    std::map<std::string, std::string> fields;
};

} // namespace halab::lab
