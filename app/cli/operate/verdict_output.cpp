#include "cli/operate/verdict_output.h"

#include "base/text_wrap.h"

#include <algorithm>

namespace halab::app {

std::vector<std::string> formatVerdictRows(const drill::ClusterVerdict& verdict, const drill::ClusterVerdict* today)
{
    constexpr int titleWidth = 27;
    if (verdict.rows.empty())
        return {};
    std::vector<std::string> out{"If this fails (simulated)"};
    for (const drill::VerdictRow& row : verdict.rows)
        out.push_back("  " + titleOf(row.part));
    const auto appendColumn = [&](const std::string& heading, const drill::ClusterVerdict& column) {
        int width = titleWidth;
        for (const std::string& line : out)
            width = std::max(width, displayWidth(line) + 2);
        out.front() = heading.empty() ? out.front() : padText(out.front(), width) + heading;
        for (std::size_t i = 0; i < verdict.rows.size(); ++i) {
            const drill::VerdictRow* row = column.row(verdict.rows[i].part);
            out[i + 1] = padText(out[i + 1], width) + (row != nullptr ? describeEffect(*row) : "–");
        }
    };
    if (today != nullptr)
        appendColumn("Today", *today);
    appendColumn(today != nullptr ? "As a pair" : "", verdict);
    return out;
}

} // namespace halab::app
