#pragma once

// Parses YAML into a syntax tree in which aliases and merge keys are not yet resolved. The loader (yaml_load.cpp)
// interprets them.

#include "base/result.h"
#include "base/yaml.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace halab::yaml {

struct SyntaxNode {
    enum class Kind { Scalar, Sequence, Map, Alias };

    Kind kind = Kind::Scalar;
    std::string text; ///< A scalar's text, or the anchor name that an alias refers to.
    std::string tag; ///< The full tag ("tag:yaml.org,2002:int"); empty if none is written.
    bool isPlain = false; ///< The scalar is neither quoted nor a block scalar.
    std::vector<std::size_t> children; ///< Indices into the SyntaxTree. In a map, keys and values alternate.
    std::size_t target = 0; ///< For an alias, the index of the node that it refers to.
    int line = 0, column = 0; ///< The node's position in the YAML text. Both numbers are 1-based.
};

/// The nodes of a document, which refer to each other by index. The first is the root. Empty for an empty text.
using SyntaxTree = std::vector<SyntaxNode>;

inline constexpr std::size_t depthMax = 200;
inline constexpr std::size_t nodesMax = 1'000'000;

/// Parses the first document in `text`. Errors match those of Go's YAML package for `dialect`, and include the
/// position.
Result<SyntaxTree> parseSyntax(std::string_view text, Dialect dialect);

/// Parses a lab file. Errors are meant for the lab's author and use yaml-cpp's wording.
Result<SyntaxTree> parseLabSyntax(std::string_view text);

std::unexpected<Error> failAt(int line, int column, std::string message, ErrorKind kind = ErrorKind::InvalidInput);

} // namespace halab::yaml
