#pragma once

// Parses the output of `journalctl -o export` and `-o verbose`, which has one field per line in any order.

#include "explain/logs/origin.h"

#include <cstddef>
#include <optional>
#include <string_view>

namespace halab::explain {

struct JournaldEntry {
    std::size_t offset = 0; ///< Byte offset of the MESSAGE line in the text.
    std::string_view message = {};
    OriginLabels labels = {};
};

class JournaldReader {
public:
    /// Returns a reader, or std::nullopt if `text` has another format.
    static std::optional<JournaldReader> open(std::string_view text);
    /// Returns the next entry that has a message, or std::nullopt at the end.
    std::optional<JournaldEntry> next();

private:
    explicit JournaldReader(std::string_view text)
        : m_text(text)
    {
    }

    std::string_view m_text;
    std::size_t m_offset = 0;
};

} // namespace halab::explain
