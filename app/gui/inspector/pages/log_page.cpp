#include "gui/inspector/pages/log_page.h"

#include "common/lab_time.h"
#include "common/line_filter.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"

#include <QPlainTextEdit>
#include <QScrollBar>

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::app {

namespace {

QString formatLogLine(const Event& event, Time start)
{
    constexpr int levelWidth = 5;
    return labTime(event.at, start) + u' ' + sanitizeText(event.fieldText("level")).leftJustified(levelWidth) + u' ' +
        sanitizeText(lab::formatLogMessage(event));
}

} // namespace

LogPage::LogPage(LabAccess&, QWidget* parent)
    : FilteredTextPage(tr("Log"), parent)
{
    textView()->setMaximumBlockCount(int(linesMax));
}

void LogPage::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events) {
        if (event.kind != kind::log)
            continue;
        auto& lines = m_lines[QString::fromStdString(event.node)];
        lines.push_back(event);
        if (lines.size() <= linesMax)
            continue;
        // Debug lines go first, so that they do not push an old warning out.
        const auto middle = lines.begin() + linesMax / 2;
        const auto debug =
            std::find_if(lines.begin(), middle, [](const Event& line) { return line.fieldText("level") == "debug"; });
        lines.erase(debug == middle ? lines.begin() : debug);
    }
}

void LogPage::clear()
{
    FilteredTextPage::clear();
    m_lines.clear();
    m_lastShownId = 0;
}

void LogPage::open(const InspectionTarget&)
{
    textView()->clear();
    m_lastShownId = 0;
    m_followsTail = true;
}

/// Shows the inspected node's log, up to the displayed time. If possible, only appends the new lines, to preserve the
/// scroll position and selection.
void LogPage::show(const InspectionTarget& inspected)
{
    if (std::exchange(m_shownFilter, filter()) != filter())
        open(inspected);
    auto* bar = textView()->verticalScrollBar();
    const int scrollPosition = bar->value(), width = textView()->viewport()->width();
    const bool widthChanged = std::exchange(m_lastWidth, width) != width; // Rewrapping moves the scroll bar.
    if (!widthChanged)
        m_followsTail = scrollPosition >= bar->maximum() - 2;
    const auto nodeLines = m_lines.value(inspected.node);
    const auto isInRange = [&](const Event& line) {
        return line.at <= (inspected.past ? inspected.past->at() : inspected.snapshot->now);
    };
    const auto newest = std::ranges::find_if(std::views::reverse(nodeLines), isInRange);
    const EventId last = newest == nodeLines.rend() ? 0 : newest->id;
    const bool canAppend = m_lastShownId != 0 && last >= m_lastShownId;
    QStringList lines;
    for (const auto& line : nodeLines)
        if (isInRange(line) && (!canAppend || line.id > m_lastShownId))
            lines << formatLogLine(line, inspected.snapshot->startedAt);
    lines.removeIf([this](const QString& line) { return !matchesLineFilter(line, m_shownFilter); });
    m_lastShownId = canAppend || !lines.isEmpty() ? last : 0; // no line is appended to a message
    if (canAppend) {
        for (const auto& line : std::as_const(lines))
            textView()->appendPlainText(line);
    } else {
        showText(!lines.isEmpty() ? lines.join(u'\n')
                : last != 0       ? noMatchText()
                : inspected.past  ? tr("There are no log lines from that time.")
                                  : tr("No log lines yet."));
    }
    if (m_followsTail && (widthChanged || !lines.isEmpty()))
        bar->setValue(bar->maximum());
}

} // namespace halab::app
