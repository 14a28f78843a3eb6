#include "gui/operate/watching/watch_page.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/operate/watching/watch_summary.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind.h"
#include "gui/workspace/panes/run_head.h"
#include "gui/workspace/panes/run_panes.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QShortcut>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

WatchPage::WatchPage(QWidget* parent)
    : QWidget(parent)
    , m_head(new RunHead(this))
    , m_summary(new WatchSummary(this))
    , m_panes(new RunPanes(m_link, m_summary, this))
{
    setObjectName(QStringLiteral("watchPage"));
    fillHead();
    m_panes->setReadOnly();
    m_panes->panes()->setGuideTitle(tr("Servers"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_head);
    column->addWidget(m_panes->panes(), 1);
    connect(&m_link, &LabAccess::snapshotChanged, this, &WatchPage::show);
    connect(&m_link, &WatchLink::eventsMade, this, &WatchPage::add);
    connect(&m_link, &WatchLink::logFailed, m_summary, &WatchSummary::complain);
    connect(m_panes->rewind(), &Rewind::moved, this, &WatchPage::showClock);
    connect(m_summary, &WatchSummary::copyWanted, this, [this] {
        m_summary->setCopying(true);
        m_link.copy();
    });
    connect(&m_link, &WatchLink::copyFailed, this, [this](const QString& why) { m_summary->setCopying(false, why); });
    connect(&m_link, &WatchLink::copied, this, [this](const QString& folder) {
        m_summary->setCopying(false);
        Q_EMIT twinMade(folder);
    });
    connect(m_summary, &WatchSummary::drillWanted, this, [this] {
        m_summary->setCopying(true);
        m_link.copy(true);
    });
    connect(&m_link, &WatchLink::copiedForDrill, this, [this](const deploy::Subject& subject) {
        m_summary->setCopying(false);
        Q_EMIT drillWanted(m_head->title()->text(), subject);
    });
    connect(m_summary, &WatchSummary::logWanted, this, &WatchPage::chooseLog);
    connect(m_summary, &WatchSummary::storyWanted, this, [this] { Q_EMIT storyWanted(m_logs); });
    connect(new QShortcut(Qt::Key_Escape, this, nullptr, nullptr, Qt::WidgetWithChildrenShortcut),
        &QShortcut::activated, this, &WatchPage::backWanted);
    connect(&Theme::instance(), &Theme::changed, this, &WatchPage::applyTheme);
    applyTheme();
}

WatchPage::~WatchPage() { m_link.close(); }

void WatchPage::fillHead()
{
    auto* back = m_head->addButton("watchBack", Symbol::Back, tr("Stop watching"), QStringLiteral("Esc"));
    m_badge = new QLabel(tr("READ-ONLY"), m_head);
    m_badge->setObjectName(QStringLiteral("watchBadge"));
    m_badge->setToolTip(tr("These servers are running. HA Lab only reads from them and cannot change them."));
    m_head->clock()->setObjectName(QStringLiteral("watchClock"));
    m_head->clock()->setAccessibleName(tr("Time since you started to watch"));
    m_head->clock()->setToolTip(m_head->clock()->accessibleName());
    auto* table = m_head->addButton("watchTable", Symbol::Table, tr("Picture or table"), QStringLiteral("Ctrl+L"));
    auto* theme = m_head->addButton("watchTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    auto* row = m_head->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_head->title(), 1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_head->clock(), m_badge, table, theme})
        row->addWidget(widget);
    connect(back, &QToolButton::clicked, this, &WatchPage::backWanted);
    connect(theme, &QToolButton::clicked, this, &WatchPage::themeWanted);
    connect(table, &QToolButton::clicked, this, [this] { m_panes->toggleTable(); });
}

void WatchPage::open(const running::WatchOptions& options)
{
    m_isShown = false;
    m_panes->clear();
    m_logs.clear();
    for (const auto& log : options.logs)
        m_logs << QString::fromStdString(log.path);
    m_summary->begin();
    m_summary->setLogs(m_logs);
    QStringList hosts;
    for (const auto& server : options.servers)
        hosts << QString::fromStdString(server.url.authority());
    m_head->title()->setText(shownLine(hosts.join(QStringLiteral(", "))));
    m_link.open(options);
}

void WatchPage::askForDrill() { m_summary->drillButton()->click(); }

void WatchPage::leave() { m_link.close(); }

void WatchPage::show(const lab::SnapshotPtr& snapshot)
{
    auto& rewind = *m_panes->rewind();
    if (!std::exchange(m_isShown, true))
        m_panes->events()->setStart(snapshot->startedAt);
    rewind.record(snapshot);
    rewind.show(snapshot);
    m_summary->show(*snapshot);
    showClock();
}

void WatchPage::add(const lab::EventBatch& events)
{
    m_panes->rewind()->note(events);
    m_panes->rewind()->add(events);
}

void WatchPage::showClock()
{
    if (m_isShown)
        m_head->showClock(m_panes->rewind()->playhead());
}

void WatchPage::chooseLog()
{
    chooseFile(this,
        {.title = tr("Choose the log of an Alertmanager"), .kinds = tr("Logs (*.log *.txt);;All files (*)")},
        [this](const QString& path) { addLog(path); });
}

void WatchPage::addLog(const QString& path)
{
    if (m_logs.contains(path))
        return;
    m_logs << path;
    m_summary->setLogs(m_logs);
    m_link.addLog({.path = path.toStdString(), .server = {}});
}

void WatchPage::applyTheme() { RunHead::dressAsPast(*m_badge); }

} // namespace halab::app
