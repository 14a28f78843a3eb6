#include "gui/inspector/pages/log_page.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/vocabulary.h"

#include <QPlainTextEdit>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString formatLogLine(const Event& event, Time start)
{
    constexpr int levelWidth = 5;
    QString line = labTime(event.at, start) + u' ' +
        QString::fromStdString(event.fieldText("level")).leftJustified(levelWidth) + u' ';
    if (const auto component = event.fieldText("component"); !component.empty())
        line += QString::fromStdString(component) + QStringLiteral(": ");
    line += QString::fromStdString(event.fieldText("msg"));
    for (const auto& [key, value] : event.fields)
        if (key != "level" && key != "component" && key != "msg")
            line += u' ' + QString::fromStdString(key) + u'=' + QString::fromStdString(event.fieldText(key)).trimmed();
    return sanitizeText(line);
}

} // namespace

LogPage::LogPage(LabAccess&, QWidget* parent)
    : InspectorPage(parent)
    , m_text(new QPlainTextEdit(this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_text);
    m_text->setReadOnly(true);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setAccessibleName(tr("Log"));
    m_text->setMaximumBlockCount(int(linesMax));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setTabChangesFocus(true);
    const auto applyTheme = [this] { m_text->setFont(Theme::mono(0.95)); };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void LogPage::addEvents(const lab::EventBatch& events)
{
    for (const auto& event : *events) {
        if (event.kind != kind::log)
            continue;
        auto& lines = m_lines[QString::fromStdString(event.node)];
        lines.push_back(event);
        if (lines.size() > linesMax)
            lines.pop_front();
    }
}

void LogPage::clear()
{
    m_lines.clear();
    m_lastShownId = 0;
}

void LogPage::open(const InspectionTarget&)
{
    m_text->clear();
    m_lastShownId = 0;
    m_followsTail = true;
}

/// Shows the inspected node's log, up to the displayed time. If possible, only appends the new lines, to preserve the
/// scroll position and selection.
void LogPage::show(const InspectionTarget& inspected)
{
    auto* bar = m_text->verticalScrollBar();
    const int scrollPosition = bar->value(), width = m_text->viewport()->width();
    const bool widthChanged = std::exchange(m_lastWidth, width) != width; // Rewrapping moves the scroll bar.
    if (!widthChanged)
        m_followsTail = scrollPosition >= bar->maximum() - 2;
    const auto nodeLines = m_lines.value(inspected.node);
    const auto isInRange = [&](const Event& line) {
        return line.at <= (inspected.past ? inspected.past->at() : inspected.snapshot->now);
    };
    const auto newest = std::find_if(nodeLines.rbegin(), nodeLines.rend(), isInRange);
    const EventId last = newest == nodeLines.rend() ? 0 : newest->id;
    const bool canAppend = m_lastShownId != 0 && last >= m_lastShownId;
    QStringList lines;
    for (const auto& line : nodeLines)
        if (isInRange(line) && (!canAppend || line.id > m_lastShownId))
            lines << formatLogLine(line, inspected.snapshot->startedAt);
    m_lastShownId = last;
    if (canAppend) {
        for (const auto& line : std::as_const(lines))
            m_text->appendPlainText(line);
    } else if (const auto text = !lines.isEmpty() ? lines.join(u'\n')
                   : inspected.past               ? tr("There are no log lines from that time.")
                                                  : tr("No log lines yet.");
               m_text->toPlainText() != text) {
        m_text->setPlainText(text);
        bar->setValue(scrollPosition);
    }
    if (m_followsTail && (widthChanged || !lines.isEmpty()))
        bar->setValue(bar->maximum());
}

} // namespace halab::app
