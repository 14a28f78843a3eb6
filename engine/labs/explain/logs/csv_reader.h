#pragma once

// Reads the CSV dialects exported by Grafana, Kibana and similar tools.

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::explain {

class CsvReader {
public:
    struct Row {
        std::vector<std::string> cells;
        std::size_t offset = 0; ///< Byte offset of the row in the text.
    };

    /// Returns a reader positioned after the header. Returns std::nullopt if `text` is not a table with a header, or if
    /// no cell in its first rows satisfies `isExpectedCell`.
    static std::optional<CsvReader> open(
        std::string_view text, const std::function<bool(std::string_view cell)>& isExpectedCell);

    /// Returns the next row, or std::nullopt at the end.
    std::optional<Row> next();
    std::string_view columnName(std::size_t index) const
    {
        return index < m_columns.size() ? m_columns[index] : std::string_view();
    }
    bool hasColumn(std::string_view name) const { return std::ranges::contains(m_columns, name); }

private:
    std::string_view m_text;
    std::size_t m_offset = 0;
    char m_separator = ',';
    std::vector<std::string> m_columns;
};

} // namespace halab::explain
