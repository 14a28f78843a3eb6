#include "gui/operate/watching/watch_summary.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

WrapLabel* addText(QVBoxLayout* column, const QString& text, const char* role = "")
{
    auto* label = makePlainLabel(text, role, column->parentWidget());
    column->addWidget(label);
    return label;
}

WrapLabel* addTitle(QVBoxLayout* column, const QString& text, double size)
{
    auto* label = addText(column, text);
    label->setFont(Theme::font(size, QFont::DemiBold));
    return label;
}

} // namespace

WatchSummary::WatchSummary(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("guidePanel"));
    setAccessibleName(tr("The running cluster"));
    auto* outer = new QVBoxLayout(this);
    outer->setContentsMargins(0, 0, 0, 0);
    auto* area = makeVerticalScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    auto* body = new QWidget(area);
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(16, 14, 16, 14);
    column->setSpacing(8);
    addTitle(column, tr("Running cluster"), 1.1);
    addText(column, tr("HA Lab only reads from these servers. You cannot stop or change anything here."), "muted");
    column->addSpacing(6);
    addTitle(column, tr("Servers"), 1);
    m_servers = addText(column, {});
    m_servers->setObjectName(QStringLiteral("watchedServers"));
    column->addSpacing(6);
    column->addWidget(makeRehearsalSection());
    column->addSpacing(6);
    addTitle(column, tr("How to read the events"), 1);
    addText(column,
        tr("Events come from the servers' APIs, metrics and logs. HA Lab marks an event as “concluded” if nobody saw "
           "it, "
           "and it follows from others."),
        "muted");
    column->addSpacing(6);
    column->addWidget(makeLogsSection());
    column->addStretch(1);
    area->setWidget(body);
    outer->addWidget(area);
}

QWidget* WatchSummary::makeRehearsalSection()
{
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    addTitle(column, tr("Rehearse a failure"), 1);
    addText(column,
        tr("Copy these servers into a cluster of your own. There you can stop and change everything, and see who is "
           "notified. Your servers are only read."),
        "muted");
    m_copyErrorLabel = addText(column, {}, "error");
    m_copyErrorLabel->setObjectName(QStringLiteral("copyFault"));
    m_copyButton = new QPushButton(this);
    m_copyButton->setObjectName(QStringLiteral("rehearse"));
    setLook(m_copyButton, "kind", QStringLiteral("primary"));
    column->addWidget(m_copyButton, 0, Qt::AlignLeft);
    connect(m_copyButton, &QPushButton::clicked, this, &WatchSummary::copyRequested);
    m_drillButton = makePushButton(box, "drillWatched", tr("Drill…"));
    m_drillButton->setToolTip(tr("Try each failure, and find the one that loses an alert (Ctrl+D)"));
    m_drillButton->setShortcut(Qt::CTRL | Qt::Key_D);
    column->addWidget(m_drillButton, 0, Qt::AlignLeft);
    connect(m_drillButton, &QPushButton::clicked, this, &WatchSummary::drillRequested);
    setCopying(false);
    return box;
}

void WatchSummary::setCopying(bool isCopying, const QString& error)
{
    m_isCopying = isCopying;
    m_copyButton->setText(isCopying ? tr("Copying…") : tr("Rehearse on a copy"));
    m_copyButton->setEnabled(m_anyServerResponds && !isCopying);
    m_drillButton->setEnabled(m_copyButton->isEnabled());
    m_copyErrorLabel->setText(addBreakHints(sanitizeText(error)));
    m_copyErrorLabel->setVisible(!error.isEmpty());
}

QWidget* WatchSummary::makeLogsSection()
{
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    addTitle(column, tr("Logs"), 1);
    m_logs = addText(column, {}, "muted");
    m_logs->setObjectName(QStringLiteral("watchedLogs"));
    m_logErrorLabel = addText(column, {}, "error");
    m_logErrorLabel->hide();
    auto* add = makePushButton(box, "addWatchedLog", tr("Add a log…"));
    m_explainButton = makePushButton(box, "explainWatched", tr("Explain notifications…"));
    column->addWidget(add, 0, Qt::AlignLeft);
    column->addWidget(m_explainButton, 0, Qt::AlignLeft);
    connect(add, &QPushButton::clicked, this, &WatchSummary::addLogRequested);
    connect(m_explainButton, &QPushButton::clicked, this, &WatchSummary::storyRequested);
    setLogs({});
    return box;
}

void WatchSummary::reset()
{
    m_servers->setText(tr("Asking the servers…"));
    m_anyServerResponds = false;
    setCopying(false);
}

void WatchSummary::show(const lab::Snapshot& snapshot)
{
    QStringList lines;
    for (const auto& node : snapshot.nodes)
        if (!node.isGuest)
            lines << sanitizeLine(node.name) + QStringLiteral(": ") + sanitizeLine(node.stateText);
    const auto text = lines.join(u'\n');
    if (text != m_servers->text())
        m_servers->setText(text);
    m_anyServerResponds = std::ranges::any_of(snapshot.nodes, [](const auto& node) {
        return !node.isGuest && node.state != lab::NodeState::Stopped && node.state != lab::NodeState::Starting;
    });
    m_copyButton->setEnabled(m_anyServerResponds && !m_isCopying);
    m_drillButton->setEnabled(m_copyButton->isEnabled());
}

void WatchSummary::setLogs(const QStringList& logs)
{
    m_logs->setText(logs.isEmpty() ? tr("Add the Alertmanagers' logs to learn why each notification was sent or not. "
                                        "Logs at the level debug explain the most.")
                                   : addBreakHints(sanitizeText(logs.join(u'\n'))));
    m_logErrorLabel->hide();
    m_explainButton->setVisible(!logs.isEmpty());
}

void WatchSummary::showLogError(const QString& error)
{
    m_logErrorLabel->setText(addBreakHints(sanitizeText(error)));
    m_logErrorLabel->show();
}

QString WatchSummary::text() const { return m_servers->text(); }

} // namespace halab::app
