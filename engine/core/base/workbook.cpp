#include "base/workbook.h"

#include "base/html.h"
#include "base/zip.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <string_view>

namespace halab {

namespace {

// Indices of the cell formats in xl/styles.xml.
constexpr int numberCellStyle = 0, titleCellStyle = 1, dateCellStyle = 2, textCellStyle = 3;

constexpr std::string_view xmlDeclaration = "<?xml version='1.0' encoding='UTF-8' standalone='yes'?>\n";
constexpr std::string_view spreadsheetNamespace = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
constexpr std::string_view relationshipsNamespace =
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
constexpr std::string_view packageRelationshipsNamespace =
    "http://schemas.openxmlformats.org/package/2006/relationships";
constexpr std::string_view contentTypesNamespace = "http://schemas.openxmlformats.org/package/2006/content-types";
constexpr std::string_view spreadsheetMimePrefix = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

std::string concatenate(std::initializer_list<std::string_view> parts)
{
    std::string out;
    for (const auto part : parts)
        out += part;
    return out;
}

bool startsUtf8Character(char byte) { return (static_cast<unsigned char>(byte) & 0xC0U) != 0x80U; }

std::size_t utf8CharacterCount(std::string_view text)
{
    return static_cast<std::size_t>(std::ranges::count_if(text, startsUtf8Character));
}

std::string firstCharacters(std::string_view text, std::size_t count)
{
    std::size_t end = 0;
    while (end < text.size() && (!startsUtf8Character(text[end]) || count-- > 0))
        ++end;
    return std::string(text.substr(0, end));
}

/// Truncates and escapes a cell's text. Excel reads _x0041_ as the letter A, so the first underscore of such a sequence
/// is escaped too.
std::string escapeCellText(std::string_view text)
{
    constexpr std::size_t charactersMax = 32'767; // Excel's limit for one cell.
    constexpr std::string_view escaped = "_x005F";
    std::string out = escapeXml(firstCharacters(text, charactersMax));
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
std::string cellReference(std::size_t column, std::size_t row)
{
    constexpr std::size_t letters = 26;
    std::string name;
    for (auto left = column + 1; left > 0; left = (left - 1) / letters)
        name.insert(name.begin(), static_cast<char>('A' + (left - 1) % letters));
    return name + std::to_string(row + 1);
}

std::string textCellXml(const std::string& reference, std::string_view text, int style)
{
    return concatenate({"<c r='", reference, "' s='", std::to_string(style),
        "' t='inlineStr'><is><t xml:space='preserve'>", escapeCellText(text), "</t></is></c>"});
}

std::string numberCellXml(const std::string& reference, double number, int style)
{
    auto text = std::to_string(number);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
        text.pop_back();
    return concatenate({"<c r='", reference, "' s='", std::to_string(style), "'><v>", text, "</v></c>"});
}

std::string cellXml(const std::string& reference, const SheetCell& cell)
{
    constexpr int epoch = 25'569; // Excel's serial day number of 1970-01-01.
    if (const auto* text = std::get_if<std::string>(&cell))
        return textCellXml(reference, *text, textCellStyle);
    if (const auto* number = std::get_if<double>(&cell))
        return numberCellXml(reference, *number, numberCellStyle);
    if (const auto* day = std::get_if<std::chrono::sys_days>(&cell))
        return numberCellXml(reference, static_cast<double>(day->time_since_epoch().count() + epoch), dateCellStyle);
    return {};
}

std::size_t cellWidthInCharacters(const SheetCell& cell)
{
    constexpr std::size_t day = 10, number = 6;
    if (const auto* text = std::get_if<std::string>(&cell))
        return utf8CharacterCount(*text);
    return std::holds_alternative<std::chrono::sys_days>(cell) ? day : number;
}

/// Returns the <col> elements. Each column fits its longest text, within limits, and leaves space for the filter arrow
/// beside its title.
std::string columnWidthsXml(const Worksheet& sheet)
{
    constexpr std::size_t narrowest = 8, widest = 60, arrow = 4;
    std::string out;
    for (std::size_t column = 0; column < sheet.columnTitles.size(); ++column) {
        auto width = utf8CharacterCount(sheet.columnTitles[column]) + arrow;
        for (const auto& row : sheet.rows)
            width = std::max(width, column < row.size() ? cellWidthInCharacters(row[column]) + 2 : 0);
        const auto number = std::to_string(column + 1);
        out += concatenate({"<col min='", number, "' max='", number, "' width='",
            std::to_string(std::clamp(width, narrowest, widest)), "' customWidth='1'/>"});
    }
    return out;
}

std::string rowXml(std::size_t number, const std::string& cells)
{
    return concatenate({"<row r='", std::to_string(number + 1), "'>", cells, "</row>"});
}

constexpr std::string_view frozenHeaderXml =
    "<pane ySplit='1' topLeftCell='A2' activePane='bottomLeft' state='frozen'/>";

std::string worksheetXml(const Worksheet& sheet, bool isFirst)
{
    std::string titles, rows;
    for (std::size_t column = 0; column < sheet.columnTitles.size(); ++column)
        titles += textCellXml(cellReference(column, 0), sheet.columnTitles[column], titleCellStyle);
    for (std::size_t row = 0; row < sheet.rows.size(); ++row) {
        std::string cells;
        for (std::size_t column = 0; column < sheet.rows[row].size(); ++column)
            cells += cellXml(cellReference(column, row + 1), sheet.rows[row][column]);
        rows += rowXml(row + 1, cells);
    }
    const auto last = cellReference(std::max<std::size_t>(sheet.columnTitles.size(), 1) - 1, sheet.rows.size());
    return concatenate({xmlDeclaration, "<worksheet xmlns='", spreadsheetNamespace,
        "'><sheetViews><sheetView workbookViewId='0'", isFirst ? " tabSelected='1'" : "", ">", frozenHeaderXml,
        "</sheetView></sheetViews><cols>", columnWidthsXml(sheet), "</cols><sheetData>", rowXml(0, titles), rows,
        "</sheetData><autoFilter ref='A1:", last, "'/></worksheet>"});
}

/// Returns unique sheet names without the characters that Excel rejects.
std::vector<std::string> validSheetNames(const std::vector<Worksheet>& sheets)
{
    constexpr std::size_t charactersMax = 28;
    std::vector<std::string> names;
    names.reserve(sheets.size());
    for (const auto& sheet : sheets) {
        auto name = firstCharacters(sheet.name, charactersMax);
        std::ranges::replace_if(
            name, [](char c) { return std::string_view("[]:*?/\\'").contains(c); }, ' ');
        if (name.find_first_not_of(' ') == std::string::npos || std::ranges::contains(names, name))
            name += std::to_string(names.size() + 1);
        names.push_back(name);
    }
    return names;
}

/// The content of xl/styles.xml. The format at dateCellStyle is Excel's locale-dependent date. The format at
/// textCellStyle keeps Excel from reinterpreting a text when the cell is edited.
constexpr std::string_view stylesXml =
    "<fonts count='2'><font><sz val='11'/><name val='Calibri'/></font><font><b/><sz val='11'/><name "
    "val='Calibri'/></font>"
    "</fonts><fills count='2'><fill><patternFill patternType='none'/></fill><fill><patternFill patternType='gray125'/>"
    "</fill></fills><borders "
    "count='1'><border><left/><right/><top/><bottom/><diagonal/></border></borders><cellStyleXfs "
    "count='1'><xf/></cellStyleXfs><cellXfs count='4'><xf/><xf fontId='1' applyFont='1'/><xf numFmtId='14' "
    "applyNumberFormat='1'/><xf quotePrefix='1'/></cellXfs>";

constexpr std::string_view defaultContentTypesXml =
    "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/><Default "
    "Extension='xml' ContentType='application/xml'/>";

/// The document's properties, by which HA Lab recognizes its own workbooks, and their entries in the package.
constexpr std::string_view corePropertiesXml =
    "<cp:coreProperties xmlns:cp='http://schemas.openxmlformats.org/package/2006/metadata/core-properties'>"
    "<cp:lastModifiedBy>HA Lab</cp:lastModifiedBy></cp:coreProperties>";
constexpr std::string_view corePropertiesTypeXml =
    "<Override PartName='/docProps/core.xml' "
    "ContentType='application/vnd.openxmlformats-package.core-properties+xml'/>";
constexpr std::string_view corePropertiesRelationshipXml =
    "<Relationship Id='r2' Target='docProps/core.xml' "
    "Type='http://schemas.openxmlformats.org/package/2006/relationships/metadata/core-properties'/>";

std::string contentTypeOverrideXml(std::string_view part, std::string_view kind)
{
    return concatenate({"<Override PartName='/xl/", part, "' ContentType='", spreadsheetMimePrefix, kind, "+xml'/>"});
}

std::string relationshipXml(std::string_view id, std::string_view kind, std::string_view target)
{
    return concatenate(
        {"<Relationship Id='", id, "' Type='", relationshipsNamespace, "/", kind, "' Target='", target, "'/>"});
}

std::string relationshipsDocument(std::string_view content)
{
    return concatenate(
        {xmlDeclaration, "<Relationships xmlns='", packageRelationshipsNamespace, "'>", content, "</Relationships>"});
}

/// Returns all files of the .xlsx archive except the worksheets.
std::vector<ZipEntry> packageMetadataFiles(const std::vector<Worksheet>& sheets)
{
    const auto names = validSheetNames(sheets);
    std::string overrides =
        contentTypeOverrideXml("workbook.xml", "sheet.main") + contentTypeOverrideXml("styles.xml", "styles");
    std::string targets = relationshipXml("styles", "styles", "styles.xml"), entries;
    for (std::size_t i = 0; i < sheets.size(); ++i) {
        const auto number = std::to_string(i + 1), id = "r" + number, file = "worksheets/sheet" + number + ".xml";
        overrides += contentTypeOverrideXml(file, "worksheet");
        targets += relationshipXml(id, "worksheet", file);
        entries += concatenate({"<sheet name='", escapeXml(names[i]), "' sheetId='", number, "' r:id='", id, "'/>"});
    }
    return {{.name = "[Content_Types].xml",
                .bytes = concatenate({xmlDeclaration, "<Types xmlns='", contentTypesNamespace, "'>",
                    defaultContentTypesXml, corePropertiesTypeXml, overrides, "</Types>"})},
        {.name = "_rels/.rels",
            .bytes = relationshipsDocument(concatenate(
                {relationshipXml("r1", "officeDocument", "xl/workbook.xml"), corePropertiesRelationshipXml}))},
        {.name = "docProps/core.xml", .bytes = concatenate({xmlDeclaration, corePropertiesXml})},
        {.name = "xl/workbook.xml",
            .bytes = concatenate({xmlDeclaration, "<workbook xmlns='", spreadsheetNamespace, "' xmlns:r='",
                relationshipsNamespace, "'><sheets>", entries, "</sheets></workbook>"})},
        {.name = "xl/_rels/workbook.xml.rels", .bytes = relationshipsDocument(targets)},
        {.name = "xl/styles.xml",
            .bytes = concatenate(
                {xmlDeclaration, "<styleSheet xmlns='", spreadsheetNamespace, "'>", stylesXml, "</styleSheet>"})}};
}

} // namespace

std::string makeXlsxWorkbook(const std::vector<Worksheet>& sheets)
{
    auto parts = packageMetadataFiles(sheets);
    for (std::size_t i = 0; i < sheets.size(); ++i)
        parts.push_back(
            {.name = "xl/worksheets/sheet" + std::to_string(i + 1) + ".xml", .bytes = worksheetXml(sheets[i], i == 0)});
    return makeZipArchive(parts);
}

} // namespace halab
