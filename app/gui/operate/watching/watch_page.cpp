#include "gui/operate/watching/watch_page.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/watching/watch_summary.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/panes/run_header_bar.h"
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
    , m_header(new RunHeaderBar(this))
    , m_summary(new WatchSummary(this))
    , m_panes(new RunPanes(m_link, m_summary, this))
{
    setObjectName(QStringLiteral("watchPage"));
    buildHeader();
    m_panes->setReadOnly();
    m_panes->panes()->setGuideTitle(tr("Servers"));
    auto* column = makeTightColumn(this);
    column->addWidget(m_header);
    column->addWidget(m_panes->panes(), 1);
    connect(&m_link, &LabAccess::snapshotChanged, this, &WatchPage::showSnapshot);
    connect(&m_link, &WatchLink::eventsArrived, this, &WatchPage::addEvents);
    connect(&m_link, &WatchLink::logFailed, m_summary, &WatchSummary::showLogError);
    connect(m_panes->rewind(), &RewindController::moved, this, &WatchPage::showClock);
    connect(m_summary, &WatchSummary::copyRequested, this, [this] {
        m_summary->setCopying(true);
        m_link.copyCluster();
    });
    connect(
        &m_link, &WatchLink::copyFailed, this, [this](const QString& error) { m_summary->setCopying(false, error); });
    connect(&m_link, &WatchLink::copied, this, [this](const QString& folder) {
        m_summary->setCopying(false);
        Q_EMIT clusterCopied(folder);
    });
    connect(m_summary, &WatchSummary::drillRequested, this, [this] {
        m_summary->setCopying(true);
        m_link.copyCluster(true);
    });
    connect(&m_link, &WatchLink::copiedForDrill, this, [this](const verdict::DrillInput& input) {
        m_summary->setCopying(false);
        Q_EMIT drillRequested(m_header->title()->text(), input);
    });
    connect(m_summary, &WatchSummary::addLogRequested, this, &WatchPage::chooseLog);
    connect(m_summary, &WatchSummary::storyRequested, this, [this] { Q_EMIT storyRequested(m_logPaths); });
    new QShortcut(Qt::Key_Escape, this, this, &WatchPage::backRequested, Qt::WidgetWithChildrenShortcut);
    connect(&Theme::instance(), &Theme::changed, this, &WatchPage::applyTheme);
    applyTheme();
}

WatchPage::~WatchPage() { m_link.close(); }

void WatchPage::buildHeader()
{
    auto* back = m_header->addButton("watchBack", Symbol::Back, tr("Stop watching"), QStringLiteral("Esc"));
    m_readOnlyBadge = new QLabel(tr("READ-ONLY"), m_header);
    m_readOnlyBadge->setObjectName(QStringLiteral("watchBadge"));
    m_readOnlyBadge->setToolTip(tr("These servers are running. HA Lab only reads from them and cannot change them."));
    m_header->clock()->setObjectName(QStringLiteral("watchClock"));
    m_header->clock()->setAccessibleName(tr("Time since you started to watch"));
    m_header->clock()->setToolTip(m_header->clock()->accessibleName());
    auto* table = m_header->addButton("watchTable", Symbol::Table, tr("Diagram or table"), QStringLiteral("Ctrl+L"));
    auto* theme = m_header->addButton("watchTheme", Symbol::Theme, tr("Light or dark"), QStringLiteral("Ctrl+T"));
    auto* row = m_header->row();
    row->addWidget(back);
    row->addSpacing(4);
    row->addWidget(m_header->title(), 1);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_header->clock(), m_readOnlyBadge, table, theme})
        row->addWidget(widget);
    connect(back, &QToolButton::clicked, this, &WatchPage::backRequested);
    connect(theme, &QToolButton::clicked, this, &WatchPage::themeToggleRequested);
    connect(table, &QToolButton::clicked, this, [this] { m_panes->toggleTable(); });
}

void WatchPage::open(const observe::WatchOptions& options)
{
    m_hasSnapshot = false;
    m_panes->clear();
    m_logPaths.clear();
    for (const auto& log : options.logs)
        m_logPaths << QString::fromStdString(log.path);
    m_summary->reset();
    m_summary->setLogs(m_logPaths);
    QStringList hosts;
    for (const auto& server : options.servers)
        hosts << QString::fromStdString(server.url.authority());
    m_header->title()->setText(sanitizeLine(hosts.join(QStringLiteral(", "))));
    m_link.open(options);
}

void WatchPage::stopWatching() { m_link.close(); }

void WatchPage::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    auto& rewind = *m_panes->rewind();
    if (!std::exchange(m_hasSnapshot, true))
        m_panes->events()->setStart(snapshot->startedAt);
    rewind.recordSnapshot(snapshot);
    rewind.showSnapshot(snapshot);
    m_summary->show(*snapshot);
    showClock();
}

void WatchPage::addEvents(const lab::EventBatch& events)
{
    m_panes->rewind()->recordEvents(events);
    m_panes->rewind()->addEvents(events);
}

void WatchPage::showClock()
{
    if (m_hasSnapshot)
        m_header->showClock(m_panes->rewind()->playhead());
}

void WatchPage::chooseLog()
{
    chooseFile(this,
        {.title = tr("Choose the log of an Alertmanager"), .filters = tr("Logs (*.log *.txt);;All files (*)")},
        [this](const QString& path) { addLog(path); });
}

void WatchPage::addLog(const QString& path)
{
    if (m_logPaths.contains(path))
        return;
    m_logPaths << path;
    m_summary->setLogs(m_logPaths);
    m_link.addLog({.path = path.toStdString(), .server = {}});
}

void WatchPage::applyTheme() { RunHeaderBar::applyPastBadgeStyle(*m_readOnlyBadge); }

} // namespace halab::app
