#include "gui/workspace/panes/run_panes.h"

#include "gui/inspector/pages/card_page.h"
#include "gui/inspector/panel/inspector_header.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/inspector/panel/node_action_bar.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/views/sequence/sequence_page.h"
#include "gui/views/sequence/sequence_view.h"
#include "gui/views/story/story_page.h"
#include "gui/views/time_controls/time_controls.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_legend.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/evidence_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/node_actions.h"
#include "gui/workspace/panes/rewind_controller.h"

#include <QStackedWidget>
#include <QVBoxLayout>

namespace halab::app {

RunPanes::RunPanes(LabAccess& lab, QWidget* leftPane, QWidget* page)
    : QObject(page)

    , m_inspector(new InspectorPanel(lab, page))
    , m_events(new EventsPanel(page))
    , m_bottomPane(new BottomPane(page))
{
    makeCanvas(page);
    m_rewind = new RewindController(lab,
        {.topology = *m_topology, .table = *m_table, .inspector = *m_inspector, .events = *m_events}, m_bottomPane);
    m_bottomPane->setTimeControls(m_rewind->timeControls());
    constexpr double listHeightEm = 13;
    m_bottomPane->addPage({.id = QStringLiteral("evidence"),
        .title = {},
        .page = m_rewind->evidence(),
        .visibility = BottomPane::Visibility::Hidden,
        .isOverview = true});
    m_bottomPane->addPage(
        {.id = QStringLiteral("node"), .title = tr("Cluster"), .page = m_inspector, .tools = m_inspector->tabs()});
    m_bottomPane->addPage({.id = QStringLiteral("sequence"),
        .title = tr("Sequence"),
        .page = m_rewind->sequence(),
        .tools = m_rewind->sequence()->toolBar(),
        .heightEm = listHeightEm});
    m_bottomPane->addPage({.id = QStringLiteral("events"),
        .title = tr("Events"),
        .page = m_events,
        .tools = m_events->tools(),
        .heightEm = listHeightEm});
    addWhyPage();
    m_panes = new LabPanes(leftPane, m_canvas->parentWidget(), m_bottomPane, page);
    showOverview();
    connectActions();
    connectPanes();
}

void RunPanes::makeCanvas(QWidget* page)
{
    auto* box = new QWidget(page);
    m_canvasRow = new QHBoxLayout(box);
    m_canvasRow->setContentsMargins(0, 0, 0, 0);
    m_canvasRow->setSpacing(0);
    m_canvasColumn = new QVBoxLayout;
    m_canvasRow->addLayout(m_canvasColumn, 1);
    m_canvasColumn->setSpacing(0);
    m_canvas = new QStackedWidget(box);
    m_canvas->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored); // it gives way to the editor
    m_topology = new TopologyView(m_canvas);
    m_table = new NodeTable(m_canvas);
    m_canvas->addWidget(m_topology);
    m_canvas->addWidget(m_table);
    m_canvasColumn->addWidget(m_canvas, 1);
    m_legend = new TopologyLegend(*m_topology, box);
    m_canvasColumn->addWidget(m_legend);
    m_actions = new NodeActions(*m_topology, *m_inspector->header(), box);
}

/// Shows the tab with the step's evidence chart under `title`, or hides the tab if `title` is empty. Switches to the
/// tab only from the step's timeline page, because the user may be working in any other page.
void RunPanes::showEvidenceTab(const QString& title)
{
    using enum BottomPane::Visibility;
    const auto id = QStringLiteral("evidence");
    m_bottomPane->setPageTitle(id, title);
    m_bottomPane->setPageVisibility(id, title.isEmpty() ? Hidden : Always);
    if (!title.isEmpty() && m_bottomPane->currentPage() == u"story" && !m_panes->isTabbed())
        m_bottomPane->tabs()->setCurrent(id);
}

void RunPanes::connectPanes()
{
    static constexpr double incidentPageHeightEm = 24; // the pages have the evidence, and the picture has none
    connect(m_rewind->evidence(), &EvidencePane::titleChanged, this, &RunPanes::showEvidenceTab);
    connect(m_rewind, &RewindController::nodeSelected, this, &RunPanes::selectNode);
    connect(m_topology, &TopologyView::nodeSelected, this, &RunPanes::selectNode);
    connect(m_topology, &TopologyView::nodePressed, this, &RunPanes::onNodePressed);
    connect(m_topology, &TopologyView::clusterSelected, this, [this] { selectNode({}); });
    connect(m_legend, &TopologyLegend::replayRequested, m_rewind, &RewindController::replayLastAction);
    connect(m_rewind, &RewindController::hasActionChanged, m_legend, &TopologyLegend::setReplayOffered);
    connect(m_table, &NodeTable::nodeSelected, this, &RunPanes::selectNode);
    connect(m_table, &NodeTable::clusterSelected, this, [this] { selectNode({}); });
    connect(m_table, &NodeTable::activated, this, [this] { m_panes->showPage(QStringLiteral("node")); });
    connect(m_events, &EventsPanel::nodeChosen, this, &RunPanes::selectNode);
    connect(m_events, &EventsPanel::titleChanged, this,
        [this](const QString& title) { m_bottomPane->setPageTitle(QStringLiteral("events"), title); });
    connect(m_inspector, &InspectorPanel::seekRequested, &m_rewind->playhead(), &Playhead::goTo);
    connect(m_inspector, &InspectorPanel::nodeMarksRequested, m_topology, &TopologyView::setMarks);
    connect(m_inspector, &InspectorPanel::pageChanged, this, [this](double heightEm, bool isLiveOnly) {
        m_bottomPane->setPageLiveOnly(QStringLiteral("node"), isLiveOnly);
        m_bottomPane->setPageHeight(
            QStringLiteral("node"), std::max(heightEm, m_hasOpenIncident ? incidentPageHeightEm : 0));
    });
    connect(m_inspector, &InspectorPanel::menuRequested, this, &RunPanes::nodeMenuRequested);
    connect(m_inspector, &InspectorPanel::closeRequested, this, &RunPanes::closeNodePanel);
    connect(m_panes, &LabPanes::closeRequested, this, &RunPanes::closeNodePanel);
}

void RunPanes::addWhyPage()
{
    static constexpr double whyPageHeightEm = 28;
    m_whyPage = new StoryPage(m_bottomPane);
    m_whyPage->embedInPane();
    m_bottomPane->addPage({.id = QStringLiteral("why"),
        .title = tr("Why?"),
        .page = m_whyPage,
        .visibility = BottomPane::Visibility::Hidden,
        .heightEm = whyPageHeightEm});
    for (auto* cards : m_inspector->findChildren<CardPage*>())
        connect(cards, &CardPage::storyRequested, this, &RunPanes::explain);
    connect(m_topology, &TopologyView::whyRequested, this,
        [this](const QString& group, const QString& received) { explain(group, {}, received); });
    connect(
        m_whyPage, &StoryPage::diagramBottomChanged, this,
        [this](int pixels) {
            m_bottomPane->setPageHeight(
                QStringLiteral("why"), std::max(whyPageHeightEm, double(pixels) / Theme::letter()));
        },
        Qt::QueuedConnection); // it is emitted during a layout
    connect(m_whyPage, &StoryPage::backRequested, this, &RunPanes::closeNodePanel);
    connect(m_whyPage, &StoryPage::eventRequested, m_rewind, &RewindController::goToEvent);
    // The answer is not updated as the lab runs, so its tab closes when the user leaves it.
    connect(
        m_bottomPane->tabs(), &TabStrip::currentChanged, this,
        [this] {
            if (m_bottomPane->currentPage() != u"why")
                m_bottomPane->setPageVisibility(QStringLiteral("why"), BottomPane::Visibility::Hidden);
        },
        Qt::QueuedConnection);
}

void RunPanes::explain(const QString& group, const QString& receiver, const QString& received)
{
    if (!m_topology->snapshot())
        return;
    const auto& events = m_events->model()->events();
    m_whyPage->readEvents({events.begin(), events.end()}, m_topology->snapshot()->startedAt);
    m_whyPage->showStoryOf(group, receiver, received);
    m_bottomPane->setPageVisibility(QStringLiteral("why"), BottomPane::Visibility::Always);
    m_panes->showPage(QStringLiteral("why"));
    m_whyPage->focusFirst();
}

void RunPanes::connectActions()
{
    auto* actions = m_actions->actionBar();
    connect(actions, &NodeActionBar::actionTriggered, this, [this](const std::string& fault) {
        Q_EMIT nodeActionRequested(m_actions->node(), fault);
        if (auto* tabs = m_bottomPane->tabs(); tabs->button(m_pageBeforeClick))
            tabs->setCurrent(m_pageBeforeClick);
        m_bottomPane->dismiss();
    });
    connect(actions, &NodeActionBar::menuRequested, this,
        [this](const QPoint& at) { Q_EMIT nodeMenuRequested(m_actions->node(), at); });
    connect(actions, &NodeActionBar::inspectRequested, this, [this] {
        m_panes->showPage(QStringLiteral("node"));
        m_actions->hide();
    });
    connect(m_rewind, &RewindController::moved, actions, [this, actions] { actions->setPast(!m_rewind->isLive()); });
    connect(m_canvas, &QStackedWidget::currentChanged, m_actions, &QWidget::hide);
    connect(m_panes, &LabPanes::arranged, this, &RunPanes::updateFooters);
}

/// A footer is too small for a finger, and for the additional button of a tabbed layout.
void RunPanes::updateFooters()
{
    m_topology->setHasFooters(!m_isReadOnly && !m_panes->isTabbed() && !Theme::instance().accessibility().largeTargets);
}

void RunPanes::setReadOnly()
{
    m_isReadOnly = true;
    m_inspector->header()->setReadOnly();
    m_topology->setReadOnly(true);
    updateFooters();
    m_rewind->timeControls()->disableBranching();
}

void RunPanes::setHasOpenIncident(bool isOpen)
{
    using enum BottomPane::Visibility;
    if (std::exchange(m_hasOpenIncident, isOpen) == isOpen)
        return;
    for (const auto* id : {"sequence", "events"})
        m_bottomPane->setPageVisibility(QLatin1String(id), isOpen ? Hidden : WithDetails);
    selectNode(m_inspector->node());
}

void RunPanes::setCalmStage(const std::optional<lab::CalmStage>& stage)
{
    using enum lab::WindowPart;
    if (std::exchange(m_calmStage, stage) == stage)
        return;
    const bool wasBlank = m_bottomPane->isBlank();
    m_topology->setCalmStage(stage);
    m_legend->setBlank(!lab::isRevealed(stage, Legend));
    m_inspector->setStagePageOnly(!lab::isRevealed(stage, Tabs));
    m_bottomPane->setOnDemand(!lab::isRevealed(stage, Story));
    if (wasBlank)
        showOverview();
    if (!offersActions())
        m_actions->hide();
}

bool RunPanes::offersActions() const { return !m_isReadOnly && lab::isRevealed(m_calmStage, lab::WindowPart::Faults); }

void RunPanes::pointAtNode(const QString& node, bool opensActions)
{
    m_panes->showPage(QStringLiteral("picture"));
    focusCanvas();
    selectNode(node);
    m_actions->hide();
    if (opensActions && offersActions())
        onNodePressed(node);
}

void RunPanes::markRunFinished()
{
    m_isReadOnly = true;
    m_inspector->header()->setReadOnly();
    m_topology->setReadOnly(true);
    updateFooters();
    m_rewind->playhead().setFinished(true);
}

void RunPanes::showOverview()
{
    auto tabs = m_bottomPane->visibleTabs();
    tabs.removeIf([](const TabStrip::Tab& tab) { return tab.id == u"node"; });
    m_bottomPane->setMaximized(false);
    m_bottomPane->dismiss();
    if (!tabs.isEmpty())
        m_bottomPane->tabs()->setCurrent(tabs.value(0).id);
}

void RunPanes::clear()
{
    selectNode({});
    showTopologyOrTable();
    m_bottomPane->setPageVisibility(QStringLiteral("why"), BottomPane::Visibility::Hidden);
    m_inspector->clear();
    m_rewind->clear();
    m_topology->clear();
    m_events->clear();
}

void RunPanes::selectNode(const QString& node)
{
    if (!node.isEmpty() && !m_rewind->hasNode(node))
        return; // events for the student's own actions have no node
    if (node.isEmpty() && !m_inspector->node().isEmpty() && m_bottomPane->currentPage() == u"node")
        showOverview();
    m_topology->setSelectedNode(node);
    m_table->setSelected(node);
    m_inspector->setNode(node);
    using enum BottomPane::Visibility;
    m_bottomPane->setPageTitle(QStringLiteral("node"), node.isEmpty() ? tr("Cluster") : sanitizeLabel(node));
    m_bottomPane->setPageVisibility(
        QStringLiteral("node"), node.isEmpty() && !m_hasOpenIncident ? WithDetails : Always);
    m_rewind->sequence()->view()->setSelectedNode(node);
    Q_EMIT nodeSelected(node);
}

/// Shows the node's actions, and opens the node's inspector. In a small window the inspector would
/// hide the actions, so the inspector opens only on a second click.
void RunPanes::onNodePressed(const QString& node)
{
    const bool isSecondClick = !m_actions->isHidden() && m_actions->node() == node;
    m_pageBeforeClick = m_bottomPane->currentPage();
    m_actions->actionBar()->setInspectVisible(m_panes->isTabbed());
    if (!offersActions() || (isSecondClick && m_panes->isTabbed()))
        m_actions->hide();
    else
        m_actions->open();
    if (m_bottomPane->findPage(QStringLiteral("node"))->isLent && m_panes->showsGuide())
        return; // the side panel follows the selection
    if (!m_panes->isTabbed() || m_actions->isHidden())
        m_panes->showPage(QStringLiteral("node"));
}

void RunPanes::closeNodePanel()
{
    m_panes->showPage(QStringLiteral("picture"));
    focusCanvas();
    showOverview();
    selectNode({});
}

void RunPanes::showTopologyOrTable()
{
    m_canvas->setCurrentWidget(m_showsTable ? static_cast<QWidget*>(m_table) : m_topology);
}

bool RunPanes::showsTopologyOrTable() const
{
    const auto* shown = m_canvas->currentWidget();
    return shown == m_topology || shown == m_table;
}

void RunPanes::toggleTable()
{
    if (!showsTopologyOrTable())
        return;
    m_showsTable = !m_showsTable;
    showTopologyOrTable();
    focusCanvas();
    m_inspector->setTablesOnly(m_showsTable);
}

void RunPanes::focusCanvas() { m_canvas->currentWidget()->setFocus(Qt::OtherFocusReason); }

} // namespace halab::app
