#include "base/workbook.h"

#include "base/html.h"
#include "base/zip.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string_view>

namespace halab {

namespace workbook_detail {

// Indices of the cell formats in xl/styles.xml.
constexpr int plainStyle = 0, titleStyle = 1, dayStyle = 2, textStyle = 3;

constexpr std::string_view head = "<?xml version='1.0' encoding='UTF-8' standalone='yes'?>\n";
constexpr std::string_view mainSpace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
constexpr std::string_view relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
constexpr std::string_view packageRelations = "http://schemas.openxmlformats.org/package/2006/relationships";
constexpr std::string_view contentTypes = "http://schemas.openxmlformats.org/package/2006/content-types";
constexpr std::string_view types = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

std::string joined(std::initializer_list<std::string_view> parts)
{
    std::string out;
    for (const auto part : parts)
        out += part;
    return out;
}

bool isLetterStart(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }

std::size_t letterCount(std::string_view text)
{
    return static_cast<std::size_t>(std::ranges::count_if(text, isLetterStart));
}

std::string firstLetters(std::string_view text, std::size_t count)
{
    std::size_t end = 0;
    while (end < text.size() && (!isLetterStart(text[end]) || count-- > 0))
        ++end;
    return std::string(text.substr(0, end));
}

/// Truncates and escapes a cell's text. Excel reads _x0041_ as the letter A, so the first underscore of such a sequence
/// is escaped too.
std::string textOf(std::string_view text)
{
    constexpr std::size_t lettersMax = 32'767; // Excel's limit for one cell.
    constexpr std::string_view escaped = "_x005F";
    std::string out = escapeXml(firstLetters(text, lettersMax));
    for (auto at = out.find("_x"); at != std::string::npos; at = out.find("_x", at + 1)) {
        const auto digits = std::string_view(out).substr(at + 2, 4);
        const bool isCode = digits.size() == 4 && at + 6 < out.size() && out[at + 6] == '_' &&
            digits.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
        if (isCode) {
            out.insert(at, escaped);
            at += escaped.size(); // Skip the sequence that was just escaped.
        }
    }
    return out;
}

/// Returns a reference such as "AB12" for a 0-based column and row.
std::string placeOf(std::size_t column, std::size_t row)
{
    constexpr std::size_t letters = 26;
    std::string name;
    for (auto left = column + 1; left > 0; left = (left - 1) / letters)
        name.insert(name.begin(), static_cast<char>('A' + (left - 1) % letters));
    return name + std::to_string(row + 1);
}

std::string textCell(const std::string& place, std::string_view text, int style)
{
    return joined({"<c r='", place, "' s='", std::to_string(style), "' t='inlineStr'><is><t xml:space='preserve'>",
        textOf(text), "</t></is></c>"});
}

std::string numberCell(const std::string& place, double number, int style)
{
    auto text = std::to_string(number);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
        text.pop_back();
    return joined({"<c r='", place, "' s='", std::to_string(style), "'><v>", text, "</v></c>"});
}

std::string cellOf(const std::string& place, const SheetCell& cell)
{
    constexpr int epoch = 25'569; // Excel's serial day number of 1970-01-01.
    if (const auto* text = std::get_if<std::string>(&cell))
        return textCell(place, *text, textStyle);
    if (const auto* number = std::get_if<double>(&cell))
        return numberCell(place, *number, plainStyle);
    if (const auto* day = std::get_if<std::chrono::sys_days>(&cell))
        return numberCell(place, static_cast<double>(day->time_since_epoch().count() + epoch), dayStyle);
    return {};
}

std::size_t lettersOf(const SheetCell& cell)
{
    constexpr std::size_t day = 10, number = 6;
    if (const auto* text = std::get_if<std::string>(&cell))
        return letterCount(*text);
    return std::holds_alternative<std::chrono::sys_days>(cell) ? day : number;
}

/// Returns the <col> elements. Each column fits its longest text, within limits, and leaves space for the filter arrow
/// beside its title.
std::string widthsOf(const Sheet& sheet)
{
    constexpr std::size_t narrowest = 8, widest = 60, arrow = 4;
    std::string out;
    for (std::size_t column = 0; column < sheet.columns.size(); ++column) {
        auto letters = letterCount(sheet.columns[column]) + arrow;
        for (const auto& row : sheet.rows)
            letters = std::max(letters, column < row.size() ? lettersOf(row[column]) + 2 : 0);
        const auto number = std::to_string(column + 1);
        out += joined({"<col min='", number, "' max='", number, "' width='",
            std::to_string(std::clamp(letters, narrowest, widest)), "' customWidth='1'/>"});
    }
    return out;
}

std::string rowOf(std::size_t number, const std::string& cells)
{
    return joined({"<row r='", std::to_string(number + 1), "'>", cells, "</row>"});
}

constexpr std::string_view titlesStay = "<pane ySplit='1' topLeftCell='A2' activePane='bottomLeft' state='frozen'/>";

std::string sheetOf(const Sheet& sheet, bool isFirst)
{
    std::string titles, rows;
    for (std::size_t column = 0; column < sheet.columns.size(); ++column)
        titles += textCell(placeOf(column, 0), sheet.columns[column], titleStyle);
    for (std::size_t row = 0; row < sheet.rows.size(); ++row) {
        std::string cells;
        for (std::size_t column = 0; column < sheet.rows[row].size(); ++column)
            cells += cellOf(placeOf(column, row + 1), sheet.rows[row][column]);
        rows += rowOf(row + 1, cells);
    }
    const auto last = placeOf(std::max<std::size_t>(sheet.columns.size(), 1) - 1, sheet.rows.size());
    return joined({head, "<worksheet xmlns='", mainSpace, "'><sheetViews><sheetView workbookViewId='0'",
        isFirst ? " tabSelected='1'" : "", ">", titlesStay, "</sheetView></sheetViews><cols>", widthsOf(sheet),
        "</cols><sheetData>", rowOf(0, titles), rows, "</sheetData><autoFilter ref='A1:", last, "'/></worksheet>"});
}

/// Returns unique sheet names without the characters that Excel rejects.
std::vector<std::string> namesOf(const std::vector<Sheet>& sheets)
{
    constexpr std::size_t lettersMax = 28;
    std::vector<std::string> names;
    names.reserve(sheets.size());
    for (const auto& sheet : sheets) {
        auto name = firstLetters(sheet.name, lettersMax);
        std::ranges::replace_if(
            name, [](char c) { return std::string_view("[]:*?/\\'").find(c) != std::string_view::npos; }, ' ');
        if (name.find_first_not_of(' ') == std::string::npos || std::ranges::find(names, name) != names.end())
            name += std::to_string(names.size() + 1);
        names.push_back(name);
    }
    return names;
}

/// The content of xl/styles.xml. The third cell format is Excel's locale-dependent date. The last one keeps a text from
/// being reinterpreted when it is edited.
constexpr std::string_view formats =
    "<fonts count='2'><font><sz val='11'/><name val='Calibri'/></font><font><b/><sz val='11'/><name "
    "val='Calibri'/></font>"
    "</fonts><fills count='2'><fill><patternFill patternType='none'/></fill><fill><patternFill patternType='gray125'/>"
    "</fill></fills><borders "
    "count='1'><border><left/><right/><top/><bottom/><diagonal/></border></borders><cellStyleXfs "
    "count='1'><xf/></cellStyleXfs><cellXfs count='4'><xf/><xf fontId='1' applyFont='1'/><xf numFmtId='14' "
    "applyNumberFormat='1'/><xf quotePrefix='1'/></cellXfs>";

constexpr std::string_view defaults =
    "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/><Default "
    "Extension='xml' ContentType='application/xml'/>";

std::string typeOf(std::string_view part, std::string_view kind)
{
    return joined({"<Override PartName='/xl/", part, "' ContentType='", types, kind, "+xml'/>"});
}

std::string relationTo(std::string_view id, std::string_view kind, std::string_view target)
{
    return joined({"<Relationship Id='", id, "' Type='", relations, "/", kind, "' Target='", target, "'/>"});
}

std::string relationsOf(std::string_view inside)
{
    return joined({head, "<Relationships xmlns='", packageRelations, "'>", inside, "</Relationships>"});
}

/// Returns all files of the package except the worksheets.
std::vector<ZipEntry> frameOf(const std::vector<Sheet>& sheets)
{
    const auto names = namesOf(sheets);
    std::string overrides = typeOf("workbook.xml", "sheet.main") + typeOf("styles.xml", "styles");
    std::string targets = relationTo("styles", "styles", "styles.xml"), entries;
    for (std::size_t i = 0; i < sheets.size(); ++i) {
        const auto number = std::to_string(i + 1), id = "r" + number, file = "worksheets/sheet" + number + ".xml";
        overrides += typeOf(file, "worksheet");
        targets += relationTo(id, "worksheet", file);
        entries += joined({"<sheet name='", escapeXml(names[i]), "' sheetId='", number, "' r:id='", id, "'/>"});
    }
    return {{.name = "[Content_Types].xml",
                .bytes = joined({head, "<Types xmlns='", contentTypes, "'>", defaults, overrides, "</Types>"})},
        {.name = "_rels/.rels", .bytes = relationsOf(relationTo("r1", "officeDocument", "xl/workbook.xml"))},
        {.name = "xl/workbook.xml",
            .bytes = joined({head, "<workbook xmlns='", mainSpace, "' xmlns:r='", relations, "'><sheets>", entries,
                "</sheets></workbook>"})},
        {.name = "xl/_rels/workbook.xml.rels", .bytes = relationsOf(targets)},
        {.name = "xl/styles.xml",
            .bytes = joined({head, "<styleSheet xmlns='", mainSpace, "'>", formats, "</styleSheet>"})}};
}

} // namespace workbook_detail

std::string workbookOf(const std::vector<Sheet>& sheets, Time writtenAt)
{
    auto parts = workbook_detail::frameOf(sheets);
    for (std::size_t i = 0; i < sheets.size(); ++i)
        parts.push_back({.name = "xl/worksheets/sheet" + std::to_string(i + 1) + ".xml",
            .bytes = workbook_detail::sheetOf(sheets[i], i == 0)});
    return zipOf(parts, writtenAt);
}

} // namespace halab
