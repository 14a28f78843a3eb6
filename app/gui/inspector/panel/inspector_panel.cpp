#include "gui/inspector/panel/inspector_panel.h"

#include "common/lab_time.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/panel/inspector_header.h"
#include "gui/inspector/query/query_page.h"
#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/session/lab_access.h"
#include "gui/session/read_only.h"
#include "host/vocabulary.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int refreshIntervalMs = 800;
/// The refresh delay after an event of the inspected node. It is short, so that a new silence appears at once.
constexpr int refreshSoonMs = 120;
/// The width from which the header is a sidebar, in multiples of the font size. It leaves 80 columns for the editor.
constexpr int sidebarFromWidthEm = 70;

/// Wraps `page` in a scroll area, so that a chart or an editor stays usable in a small window.
QWidget* wrapInScrollArea(QWidget* page, QWidget* parent)
{
    auto* area = makeVerticalScrollArea(parent);
    area->setFrameShape(QFrame::NoFrame);
    area->setWidget(page);
    return area;
}

} // namespace

InspectorPanel::InspectorPanel(LabAccess& controller, QWidget* parent)
    : QFrame(parent)
    , m_controller(controller)
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_header(new InspectorHeader(this))
    , m_tabs(new TabStrip(this))
    , m_stack(new QStackedWidget(this))
    , m_messageLabel(new QLabel(m_stack))
{
    setObjectName(QStringLiteral("inspectorPanel"));
    setAccessibleName(tr("Inspector"));
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(0);
    m_layout->addWidget(m_header);
    m_messageLabel->setProperty("role", "muted");
    m_messageLabel->setAlignment(Qt::AlignCenter);
    m_messageLabel->setWordWrap(true);
    m_messageLabel->setMargin(24);
    m_messageLabel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_stack->addWidget(m_messageLabel);
    makePages();
    m_layout->addWidget(m_stack, 1);
    connect(m_header, &InspectorHeader::menuRequested, this,
        [this](const QPoint& at) { Q_EMIT menuRequested(m_node, at); });
    connect(m_header, &InspectorHeader::closeRequested, this, &InspectorPanel::closeRequested);
    connect(m_tabs, &TabStrip::currentChanged, this, &InspectorPanel::showPage);
    m_refreshTimer.setSingleShot(true);
    connect(&m_refreshTimer, &QTimer::timeout, this, &InspectorPanel::refresh);
    clear();
}

void InspectorPanel::makePages()
{
    for (const auto& entry : inspectorPages()) {
        auto* view = entry.factory(m_controller, m_stack);
        auto* container = entry.heightEm > 0 ? wrapInScrollArea(view, m_stack) : view;
        // Keep the largest page from dictating the panel's size.
        container->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        m_stack->addWidget(container);
        m_pages.push_back({.entry = &entry, .view = view, .container = container});
        connect(view, &InspectorPage::changed, this, &InspectorPanel::refreshSoon);
        connect(view, &InspectorPage::seekRequested, this, &InspectorPanel::seekRequested);
        connect(view, &InspectorPage::nodeMarksRequested, this, &InspectorPanel::nodeMarksRequested);
        connect(view, &InspectorPage::focusedButtonRemoved, this, [this] {
            if (auto* tab = m_tabs->button(m_tabs->current()))
                tab->setFocus(Qt::OtherFocusReason);
        });
    }
}

/// Refreshes the panel and reports its current page to the lab as opened. Neither happens while the panel is hidden.
void InspectorPanel::showEvent(QShowEvent* event)
{
    QFrame::showEvent(event);
    reportPageOpened();
    refresh();
}

void InspectorPanel::showNoLab()
{
    clear();
    showMessage(tr("No lab is running."));
}

void InspectorPanel::setTablesOnly(bool tablesOnly)
{
    for (const auto& page : m_pages)
        page.view->setTablesOnly(tablesOnly);
}

CardList* InspectorPanel::cards() const
{
    const auto* page = m_currentPage ? qobject_cast<CardPage*>(m_currentPage->view) : nullptr;
    return page ? page->cards() : nullptr;
}

QueryPage* InspectorPanel::queryPage() const { return findChild<QueryPage*>(); }

ConfigurationPage* InspectorPanel::configurationPage() const { return findChild<ConfigurationPage*>(); }

void InspectorPanel::clear()
{
    m_node.clear();
    m_currentPage = nullptr;
    m_snapshot.reset();
    m_past.reset();
    m_refreshTimer.stop();
    for (const auto& page : m_pages)
        page.view->clear();
    showSubject();
}

const lab::NodeView* InspectorPanel::nodeView() const
{
    const auto& snapshot = m_past ? m_past->snapshot() : m_snapshot;
    return snapshot ? snapshot->node(m_node.toStdString()) : nullptr;
}

bool InspectorPanel::showsApp() const
{
    const auto* node = nodeView();
    return node && actsAsScrapeTarget(*(m_past ? m_past->snapshot() : m_snapshot), *node);
}

InspectorSubject InspectorPanel::subject() const
{
    if (showsApp())
        return lab::NodeKind::Target;
    const auto* node = nodeView();
    return node ? InspectorSubject(node->kind) : clusterSubject;
}

InspectionTarget InspectorPanel::inspected() const
{
    return {.node = m_node,
        .view = nodeView(),
        .snapshot = m_past ? m_past->snapshot() : m_snapshot,
        .past = m_past,
        .deliveries = m_past ? m_past->deliveries() : m_model->deliveries(),
        .gossip = m_model->gossip()};
}

void InspectorPanel::showMessage(const QString& text)
{
    m_messageLabel->setText(text);
    m_stack->setCurrentWidget(m_messageLabel);
}

void InspectorPanel::setNode(const QString& node)
{
    if (node == m_node)
        return;
    // An app has only one page, so the user did not choose it. Don't carry that page over to the next node.
    if (showsApp()) {
        const QSignalBlocker blocker(m_tabs);
        m_tabs->setTabs({});
    }
    m_node = node;
    showSubject();
}

void InspectorPanel::setStage(const lab::StepStage& stage)
{
    m_stage = stage;
    m_lastPage.clear();
    if (isVisible())
        return;
    {
        const QSignalBlocker blocker(m_tabs);
        m_tabs->setTabs({});
    }
    showSubject();
}

void InspectorPanel::setStagePageOnly(bool isOnlyPage)
{
    if (std::exchange(m_isStagePageOnly, isOnlyPage) != isOnlyPage)
        showSubject();
}

QString InspectorPanel::stagePage() const
{
    const auto kind = subject();
    return kind && m_stage.appliesTo(*kind) ? QString::fromStdString(m_stage.page) : QString();
}

void InspectorPanel::showSubject()
{
    m_currentPage = nullptr;
    const auto* node = nodeView();
    const bool isGuest = node && node->isGuest;
    const bool isWatched = m_snapshot && !readOnlyReason(*m_snapshot).isEmpty();
    using enum InspectorPageEntry::Context;
    const auto context = isWatched                          ? InWatchedCluster
        : m_snapshot && m_snapshot->guide.hasOpenIncident() ? InOpenIncident
                                                            : InLab;
    QList<TabStrip::Tab> tabs;
    if (m_snapshot && !isGuest)
        for (const auto& entry : inspectorPages())
            if (pageAppliesTo(entry, subject()) && (entry.contexts & context) != 0 && !(entry.isEditor && showsApp()))
                tabs << TabStrip::Tab{entry.id, entry.title, entry.description};
    if (const auto own = std::ranges::find(tabs, stagePage(), &TabStrip::Tab::id);
        m_isStagePageOnly && own != tabs.end())
        tabs = {*own};
    {
        const QSignalBlocker blocker(m_tabs);
        m_tabs->setTabs(tabs);
        if (const auto last = m_lastPage.value(subject(), stagePage()); m_tabs->button(last))
            m_tabs->setCurrent(last);
    }
    showHeader();
    if (!tabs.isEmpty())
        return showPage(m_tabs->current());
    Q_EMIT pageChanged(0, false);
    showMessage(isGuest && isWatched ? tr("HA Lab does not ask this server. It only knows it from the other servers.")
            : isGuest ? tr("This Alertmanager is not part of the lab. It joined by gossip and shares silences and the "
                           "notification log with its peers. Stop it where you started it.")
                      : tr("Click a node in the topology to inspect it."));
}

void InspectorPanel::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    const bool hasSidebar = width() >= sidebarFromWidthEm * Theme::letter();
    m_layout->setDirection(hasSidebar ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_header->setSidebar(hasSidebar);
}

void InspectorPanel::showHeader()
{
    m_header->showAsOf(
        m_past ? tr("As it was at %1").arg(labTime(m_past->at(), m_past->snapshot()->startedAt)) : QString());
    if (m_node.isEmpty())
        return m_currentPage ? m_header->showTitle(tr("The whole cluster"), tr("Click a node to inspect it."))
                             : m_header->showTitle(tr("Inspector"));
    const auto* node = nodeView();
    if (!node)
        return; // A guest node that has left.
    m_header->showNode(*node, *subject());
    for (const auto& entry : inspectorPages()) {
        const int count = entry.badgeCount && pageAppliesTo(entry, subject()) ? entry.badgeCount(*node) : 0;
        if (entry.badgeCount && pageAppliesTo(entry, subject()))
            m_tabs->setTitle(entry.id, count > 0 ? QStringLiteral("%1 %2").arg(entry.title).arg(count) : entry.title);
    }
    m_tabs->setWanted(stagePage());
}

void InspectorPanel::showPage(const QString& id)
{
    const auto found = std::ranges::find_if(
        m_pages, [&](const Page& page) { return page.entry->id == id && pageAppliesTo(*page.entry, subject()); });
    if (found == m_pages.end() || m_currentPage == &*found)
        return;
    m_currentPage = &*found;
    m_lastPage[subject()] = id;
    Q_EMIT pageChanged(m_currentPage->entry->heightEm, !m_currentPage->entry->liveOnlyMessage.isEmpty());
    reportPageOpened();
    showHeader();
    m_currentPage->view->open(inspected());
    refresh();
}

void InspectorPanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const bool hasOtherPages = !m_snapshot || m_snapshot->guide.hasOpenIncident() != snapshot->guide.hasOpenIncident();
    const bool wasApp = showsApp();
    m_snapshot = snapshot;
    if (hasOtherPages || (nodeView() && showsApp() != wasApp))
        return showSubject();
    if (m_past)
        return;
    showHeader();
    if (m_currentPage && (nodeView() || m_node.isEmpty()))
        m_currentPage->view->onSnapshot(inspected());
}

void InspectorPanel::showPast(const PastMomentPtr& moment)
{
    const bool returnsToLive = m_past && !moment;
    m_past = moment;
    showHeader();
    refresh();
    if (returnsToLive)
        reportPageOpened();
}

/// Reports the visible page to the lab, since an exercise may wait for it. Viewing a past moment does not count.
void InspectorPanel::reportPageOpened()
{
    if (m_currentPage && !m_past && isVisible())
        m_controller.noteOpened(m_node.isEmpty() ? m_currentPage->entry->id : m_node + u'/' + m_currentPage->entry->id);
}

void InspectorPanel::showPageOf(const Event& event)
{
    const auto* page = QString::fromStdString(event.node) == m_node ? pageForEvent(event, subject()) : nullptr;
    if (page && m_tabs->button(page->id))
        m_tabs->setCurrent(page->id);
}

void InspectorPanel::addEvents(const lab::EventBatch& events)
{
    bool needsRefresh = false;
    for (const auto& event : *events) {
        const bool isRoutine =
            event.kind == kind::gossipSend || event.kind == kind::gossipReceive || event.kind == kind::scrapeOk;
        needsRefresh =
            needsRefresh || (!isRoutine && (m_node.isEmpty() || QString::fromStdString(event.node) == m_node));
    }
    for (const auto& page : m_pages)
        page.view->addEvents(events);
    if (needsRefresh && !m_past)
        refreshSoon();
}

void InspectorPanel::refreshSoon()
{
    if (!m_refreshTimer.isActive() || m_refreshTimer.remainingTime() > refreshSoonMs)
        m_refreshTimer.start(refreshSoonMs);
}

void InspectorPanel::refresh()
{
    if (!isVisible() || !m_currentPage || (!nodeView() && !m_node.isEmpty()))
        return;
    if (m_past)
        m_refreshTimer.stop(); // The past does not change.
    else
        m_refreshTimer.start(refreshIntervalMs);
    if (m_past && !m_currentPage->entry->liveOnlyMessage.isEmpty())
        return showMessage(m_currentPage->entry->liveOnlyMessage);
    m_stack->setCurrentWidget(m_currentPage->container);
    m_currentPage->view->show(inspected());
}

} // namespace halab::app
