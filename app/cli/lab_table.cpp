#include "cli/lab_table.h"

#include "base/display_escape.h"
#include "base/text_wrap.h"

#include <algorithm>
#include <iterator>

namespace halab::app {

namespace {

constexpr int labTableGap = 2;

/// The widths of the columns, each without the gap before it.
struct LabTableLayout {
    int number = 0, title = 0;
    int name = 0; ///< 0 if the names are omitted.
    bool hasDetailsBelow = false; ///< True if the minutes and the progress follow on a line of their own.
};

/// Returns a text such as " 8 min  passed, 95 points".
std::string formatLabDetails(const LabTableRow& row)
{
    constexpr int twoDigitsMin = 10;
    if (row.minutes == 0)
        return {};
    const std::string minutes = (row.minutes < twoDigitsMin ? " " : "") + std::to_string(row.minutes) + " min";
    const std::string points = std::to_string(std::max(0, row.progress.score)) + " points";
    if (row.progress.finished)
        return minutes + (row.progress.isPassed(row.passPoints) ? "  passed, " : "  not passed, ") + points;
    return row.progress.score < 0 ? minutes : minutes + "  started";
}

/// Returns the title, after the name if the lab has no number.
std::string formatLabTitle(const LabTableRow& row)
{
    return escapeLineForDisplay(row.number.empty() ? row.name + ": " + row.title : row.title);
}

LabTableLayout chooseLabTableLayout(const std::vector<LabTableRow>& rows, int columns)
{
    constexpr int titleWidthMin = 24, titleWidthMax = 50;
    LabTableLayout layout;
    int details = 0;
    for (const LabTableRow& row : rows) {
        layout.number = std::max(layout.number, displayWidth(row.number));
        layout.title = std::max(layout.title, std::min(displayWidth(formatLabTitle(row)), titleWidthMax));
        layout.name = std::max(layout.name, row.number.empty() ? 0 : displayWidth(escapeLineForDisplay(row.name)));
        details = std::max(details, displayWidth(formatLabDetails(row)));
    }
    const int afterNumber = columns - layout.number - 2 * labTableGap;
    const int room = afterNumber - labTableGap - details;
    if (layout.title + labTableGap + layout.name > room)
        layout.name = 0;
    layout.hasDetailsBelow = room < std::min(layout.title, titleWidthMin);
    layout.title = std::max(1, std::min(layout.title, layout.hasDetailsBelow ? afterNumber : room));
    return layout;
}

std::vector<std::string> formatLabRow(const LabTableRow& row, const LabTableLayout& layout, int columns)
{
    const std::string gap(labTableGap, ' ');
    const int indent = layout.number + 2 * labTableGap;
    const int belowWidth = std::max(1, columns - indent);
    std::vector<std::string> lines = wrapText(formatLabTitle(row), layout.title);
    lines.resize(std::max<std::size_t>(lines.size(), 1));
    const std::string details = formatLabDetails(row);
    if (layout.name > 0)
        lines.front() = padText(lines.front(), layout.title) + gap +
            padText(row.number.empty() ? "" : escapeLineForDisplay(row.name), layout.name);
    if (!layout.hasDetailsBelow)
        lines.front() = padText(lines.front(), layout.title) + gap + details;
    else if (!details.empty())
        std::ranges::move(
            wrapText(details.substr(details.find_first_not_of(' ')), belowWidth), std::back_inserter(lines));
    if (!row.symptom.empty())
        std::ranges::move(
            wrapText("“" + escapeLineForDisplay(row.symptom) + "”", belowWidth), std::back_inserter(lines));
    std::string prefix = padText("", indent - labTableGap - displayWidth(row.number)) + row.number + gap;
    for (std::string& line : lines) {
        line.insert(0, prefix);
        line.erase(line.find_last_not_of(' ') + 1);
        prefix = padText("", indent);
    }
    return lines;
}

} // namespace

std::vector<std::string> formatLabTable(
    const std::vector<LabTableRow>& rows, const std::vector<std::string>& ending, int columns)
{
    const LabTableLayout layout = chooseLabTableLayout(rows, columns);
    std::vector<std::string> lines;
    for (const LabTableRow& row : rows) {
        if (!row.heading.empty()) {
            if (!lines.empty())
                lines.emplace_back();
            std::ranges::move(wrapText(escapeLineForDisplay(row.heading), columns), std::back_inserter(lines));
        }
        std::ranges::move(formatLabRow(row, layout, columns), std::back_inserter(lines));
    }
    lines.emplace_back();
    for (const std::string& sentence : ending)
        std::ranges::move(wrapText(escapeLineForDisplay(sentence), columns), std::back_inserter(lines));
    return lines;
}

} // namespace halab::app
