#pragma once

// Writes .xlsx workbooks (Office Open XML). Excel, LibreOffice and others open them without asking about separators or
// character sets, and never interpret a text as a formula.

#include <chrono>
#include <string>
#include <variant>
#include <vector>

namespace halab {

/// An empty cell, a text, a number, or a date, which the spreadsheet program formats for the user's locale.
using SheetCell = std::variant<std::monostate, std::string, double, std::chrono::sys_days>;

struct Worksheet {
    std::string name; ///< The tab's label. Characters that are not allowed there are replaced.
    /// The column headings. They appear in the first row, which stays visible during scrolling.
    std::vector<std::string> columnTitles;
    std::vector<std::vector<SheetCell>> rows;
};

/// Returns the bytes of an .xlsx file with these sheets.
std::string makeXlsxWorkbook(const std::vector<Worksheet>& sheets);

} // namespace halab
