#pragma once

// The entries and words of a file, with their byte ranges, so that an undo can cut them out. Unlike a YAML tree, an
// outline sees into literal blocks, leaves aliases alone, and exists for any text. Its digests ignore layout, quotes,
// comments and the order of keys.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace halab::pairing {

inline constexpr int outlineDepthMax = 64;

struct OutlineNode {
    /// A file that is not YAML has a Line for each line with its continuations.
    enum class Kind { Document, Member, Item, Line, Word };

    Kind kind = Kind::Document;
    std::size_t begin = 0, end = 0;
    std::size_t valueBegin = 0; ///< After the colon of a member, or the dash of an item.
    bool isInFlow = false;
    std::string_view label = {}; ///< The key of a member, or the text of a word.
    std::uint64_t digest = 0;
    std::vector<OutlineNode> children = {};
};

/// Returns a node whose children are the documents or the lines of the file. It refers to `text`.
OutlineNode parseOutline(std::string_view fileName, std::string_view text);

/// Returns 24 bits of a hash. That tells siblings apart, and is too little to recover a text from.
std::uint32_t shortenHash(std::uint64_t hash);
std::uint32_t hashShortly(std::string_view text);

/// A word or an empty member, hashed with the keys that lead to it. Marks identify an entry after it has been edited.
struct OutlineMark {
    std::uint32_t hash;
    std::size_t offset;
};
/// Returns the distinct marks of `node`, in the order of the file.
std::vector<OutlineMark> listMarks(const OutlineNode& node);

/// Returns true if the same quote stands directly before `begin` and at `end`.
bool isInQuotes(std::string_view text, std::size_t begin, std::size_t end);
/// Returns the line that contains `offset`, with its line break.
std::string_view lineAround(std::string_view text, std::size_t offset);
/// Returns the number of bytes between the start of its line and `offset`.
std::size_t columnAt(std::string_view text, std::size_t offset);

} // namespace halab::pairing
