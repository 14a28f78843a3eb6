#include "gui/inspector/pages/log_page.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "host/vocabulary.h"

#include <QPlainTextEdit>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString logLine(const Event& event, Time start)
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
    return shownText(line);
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

void LogPage::add(const lab::EventBatch& events)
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
    m_newest = 0;
}

void LogPage::open(const Inspected&)
{
    m_text->clear();
    m_newest = 0;
    m_follows = true;
}

/// Appends new lines if possible, to preserve the scroll position and selection.
void LogPage::show(const Inspected& what)
{
    auto* bar = m_text->verticalScrollBar();
    const int before = bar->value(), width = m_text->viewport()->width();
    const bool isOtherWidth = std::exchange(m_width, width) != width; // Rewrapping moves the scroll bar.
    if (!isOtherWidth)
        m_follows = before >= bar->maximum() - 2;
    const auto known = m_lines.value(what.node);
    const auto isIn = [&](const Event& line) { return !what.past || line.at <= what.past->at(); };
    const auto newest = std::find_if(known.rbegin(), known.rend(), isIn);
    const EventId last = newest == known.rend() ? 0 : newest->id;
    const bool isMore = m_newest != 0 && last >= m_newest;
    QStringList lines;
    for (const auto& line : known)
        if (isIn(line) && (!isMore || line.id > m_newest))
            lines << logLine(line, what.snapshot->startedAt);
    m_newest = last;
    if (isMore) {
        for (const auto& line : std::as_const(lines))
            m_text->appendPlainText(line);
    } else if (const auto text = !lines.isEmpty() ? lines.join(u'\n')
                   : what.past                    ? tr("There are no log lines from that time.")
                                                  : tr("No log lines yet.");
               m_text->toPlainText() != text) {
        m_text->setPlainText(text);
        bar->setValue(before);
    }
    if (m_follows && (isOtherWidth || !lines.isEmpty()))
        bar->setValue(bar->maximum());
}

} // namespace halab::app
