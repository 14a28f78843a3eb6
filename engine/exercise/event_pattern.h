#pragma once

#include <map>
#include <string>

namespace halab::lab {

/// A pattern that matches trace events. Empty members match anything.
struct EventPattern {
    std::string kind; ///< An event kind from host/vocabulary.h.
    std::string node; ///< The name or role of the node on which the event happened.
    std::string reason;
    /// Required event fields, such as from, to, by or node_kind. "matchers" and "labels" must contain the value; other
    /// fields must equal it.
    std::map<std::string, std::string> fields;
};

} // namespace halab::lab
