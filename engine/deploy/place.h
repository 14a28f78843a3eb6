#pragma once

// Texts of other people's files, and where they stand.

#include "base/source_location.h"
#include "base/yaml.h"

#include <memory>
#include <string>

namespace halab::deploy {

using Place = SourceLocation;

/// Where a fact comes from; the surest first.
enum class Origin {
    Read, ///< at a line of a file, or from an address
    Default, ///< nobody wrote it, and that release or chart has this value
    Assumed, ///< a reader took the likely value
    Unknown,
};

struct Text {
    std::string value;
    Place place;
    bool known = true; ///< false: a template, a variable without a value
    Origin from = Origin::Read; ///< of a value that is known

    Origin origin() const { return known ? from : Origin::Unknown; }
};

enum class Answer { Unknown, No, Yes };

/// A text that is a file to a server, and may stand within another one: in a ConfigMap, in a chart's values.
struct Document {
    std::string text; ///< as the server reads it
    Place place; ///< of its first line
    std::shared_ptr<const yaml::Node> root; ///< its places are those of `place.file`; null = no YAML
    bool known = true; ///< false: it is named, and not at hand
    std::string source = {}; ///< the user's own lines, where a chart has made the text of them; empty = it is theirs
};

} // namespace halab::deploy
