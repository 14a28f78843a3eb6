#pragma once

// Values and documents read from the user's files, together with their source locations.

#include "base/source_location.h"
#include "base/yaml.h"

#include <memory>
#include <string>

namespace halab::deploy {

/// Where a value comes from, ordered from most to least certain.
enum class ValueOrigin {
    Read, ///< Read from a file or from a running server.
    Default, ///< The user did not set the value, so it is the default of the server's release or of the Helm chart.
    Assumed, ///< HA Lab guessed the likely value.
    Unknown,
};

/// A string from the user's deployment, with its location and how certain it is.
struct SourceValue {
    std::string value;
    SourceLocation location;
    bool known = true; ///< False if the value contains a template or an unresolved variable.
    /// Whether the value was read, is a default or was assumed. Only meaningful if `known` is true; see origin().
    ValueOrigin originIfKnown = ValueOrigin::Read;

    ValueOrigin origin() const { return known ? originIfKnown : ValueOrigin::Unknown; }
};

enum class Tristate { Unknown, No, Yes };

/// The content of a file as a server sees it. It may be embedded in another file, such as a ConfigMap or Helm values.
struct SourceDocument {
    std::string text; ///< The content that the server reads.
    SourceLocation location; ///< The position in the user's files at which this document begins.
    /// The parsed YAML, or nullptr if the text is not valid YAML. Node positions refer to `location.file`.
    std::shared_ptr<const yaml::Node> root;
    bool known = true; ///< False if the file is referenced but its content is not available.
    /// If a Helm chart generated `text`, the user's lines from which it was generated. Otherwise empty.
    std::string originalText = {};
};

} // namespace halab::deploy
