#include "gui/workspace/panes/lab_panes.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/display_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/workspace/panes/edge_tab.h"
#include "gui/workspace/panes/history_panel.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QSettings>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

// Widths and heights in em (the font height). The first three are the window widths below which more panes collapse.
constexpr double collapseInspectorBelow = 92, collapseToTabsBelow = 70, collapseGuideBelow = 44;
constexpr double defaultGuideWidth = 24.3, guideMin = 19.3;
constexpr double defaultInspectorWidth = 26.5, inspectorMin = 21;
constexpr double defaultHistoryHeight = 17, historyMin = 8;
constexpr double topologyWidthMin = 20, nodeHeightMin = 21;
// The calm view needs wider panes. The guide's footer has three buttons there, and the inspector's footer has five.
constexpr double defaultCalmGuideWidth = 27.5, calmGuideMin = 22, calmInspectorMin = 26, calmTopologyWidthMin = 28;
constexpr double defaultStoryHeight = 17, storyMin = 6, storyWithNodeHeightMin = 50;
/// Minimum width in em of the history or step story pane beside a full-height inspector.
constexpr double lowerPaneMin = 40;
constexpr double savedPaneSizeMax = 200;
/// Pane sizes as fractions of the window: the width of the widened inspector, the maximum height of the history pane,
/// and the maximum height of the step's timeline pane.
constexpr double wideInspectorFraction = 0.6, historyFractionMax = 0.42, storyFractionMax = 0.27;

/// Returns a pane's saved size in em. Returns `defaultSize` if the setting is missing or out of range.
double savedPaneSize(const char* pane, double defaultSize)
{
    const double size = QSettings().value(QStringLiteral("panes/") + QLatin1String(pane), defaultSize).toDouble();
    return size > 0 && size <= savedPaneSizeMax ? size : defaultSize;
}

QSplitter* makeSplitter(Qt::Orientation orientation, QWidget* parent)
{
    auto* splitter = new QSplitter(orientation, parent);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    return splitter;
}

int emToPixels(double em) { return qRound(em * Theme::letter()); }

/// Returns true if an editable text field has the focus. All of Qt's text fields have a readOnly property.
bool isTyping()
{
    const auto* focus = QApplication::focusWidget();
    const auto isReadOnly = focus ? focus->property("readOnly") : QVariant();
    return isReadOnly.isValid() && !isReadOnly.toBool();
}

} // namespace

LabPanes::LabPanes(QWidget* guide, QWidget* topology, QWidget* inspector, HistoryPanel* history, QWidget* parent)
    : QWidget(parent)
    , m_guide(guide)
    , m_topology(topology)
    , m_inspector(inspector)
    , m_history(history)
    , m_guideWidthEm(savedPaneSize("guide", defaultGuideWidth))
    , m_inspectorWidthEm(savedPaneSize("inspector", defaultInspectorWidth))
    , m_historyHeightEm(savedPaneSize("history", defaultHistoryHeight))
    , m_calmGuideWidthEm(savedPaneSize("calmGuide", defaultCalmGuideWidth))
    , m_storyHeightEm(savedPaneSize("story", defaultStoryHeight))
{
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_columns = makeSplitter(Qt::Horizontal, this);
    m_mainArea = new QWidget(m_columns);
    m_mainAreaLayout = new QVBoxLayout(m_mainArea);
    m_mainAreaLayout->setContentsMargins(0, 0, 0, 0);
    m_mainAreaLayout->setSpacing(0);
    m_rows = makeSplitter(Qt::Vertical, m_mainArea);
    m_middle = makeSplitter(Qt::Horizontal, m_rows);
    m_topologyRows = makeSplitter(Qt::Vertical, m_middle);
    m_topologyRows->addWidget(topology);
    m_topologyRows->setStretchFactor(0, 1);
    m_middle->addWidget(m_topologyRows);
    m_middle->addWidget(inspector);
    m_middle->setStretchFactor(0, 1);
    m_rows->addWidget(m_middle);
    m_rows->addWidget(history);
    m_rows->setStretchFactor(0, 1);
    m_edgeTab = new EdgeTab(m_mainArea);
    m_edgeTab->setObjectName(QStringLiteral("edge:node"));
    m_edgeTab->hide();
    auto* contentRow = new QHBoxLayout;
    contentRow->setObjectName(QStringLiteral("beside"));
    contentRow->setSpacing(0);
    contentRow->addWidget(m_rows, 1);
    contentRow->addWidget(m_edgeTab);
    m_mainAreaLayout->addLayout(contentRow, 1);
    m_columns->addWidget(guide);
    m_columns->addWidget(m_mainArea);
    m_columns->setStretchFactor(1, 1);
    m_column->addWidget(m_columns, 1);

    m_tabRow = new QWidget(m_mainArea);
    m_tabRow->setObjectName(QStringLiteral("pageTabs"));
    auto* row = new QHBoxLayout(m_tabRow);
    row->setContentsMargins(8, 4, 8, 4);
    m_tabs = new TabStrip(m_tabRow, TabStrip::Look::Segments);
    row->addWidget(m_tabs);
    row->addStretch(1);
    m_mainAreaLayout->insertWidget(0, m_tabRow);
    m_tabRow->hide();

    history->setCollapsed(QSettings().value(QStringLiteral("panes/historyFolded"), false).toBool());
    for (auto* splitter : {m_columns, m_middle, m_rows, m_topologyRows})
        connect(splitter, &QSplitter::splitterMoved, this, &LabPanes::savePaneSizes);
    connect(history, &HistoryPanel::collapsedChanged, this, [this](bool folded) {
        QSettings().setValue(QStringLiteral("panes/historyFolded"), folded);
        updateLayout();
    });
    connect(history, &HistoryPanel::titlesChanged, this, &LabPanes::fillTabs);
    connect(m_edgeTab, &EdgeTab::toggled, this, &LabPanes::showPanes);
    connect(m_tabs, &TabStrip::currentChanged, this, &LabPanes::showPanes);
    connect(&Theme::instance(), &Theme::changed, this, &LabPanes::updateLayout);
    m_guideTitle = tr("Guide");
    setNodeName({});
}

LabPanes::CollapseLevel LabPanes::collapseLevelFor(double widthEm)
{
    return widthEm >= collapseInspectorBelow ? CollapseLevel::Nothing
        : widthEm >= collapseToTabsBelow     ? CollapseLevel::Inspector
        : widthEm >= collapseGuideBelow      ? CollapseLevel::AllButGuide
                                             : CollapseLevel::Everything;
}

/// Returns the collapse level that the current width requires. The calm (simplified) view never collapses the inspector
/// into an edge tab; it opens the inspector beside the topology instead.
LabPanes::CollapseLevel LabPanes::requiredCollapseLevel() const
{
    const auto level = isEmbedded() ? CollapseLevel::AllButGuide : collapseLevelFor(double(width()) / Theme::letter());
    return m_isCalm && level == CollapseLevel::Inspector ? CollapseLevel::Nothing : level;
}

bool LabPanes::usesSavedWidths() const
{
    const bool hasWideInspector = m_isInspectorWide && !m_inspector->isHidden(); // a closed inspector takes no space
    return !hasWideInspector && m_collapseLevel == CollapseLevel::Nothing &&
        collapseLevelFor(double(width()) / Theme::letter()) == CollapseLevel::Nothing;
}

void LabPanes::setStory(QWidget* story)
{
    m_story = story;
    lowerPaneSplitter()->addWidget(story);
    fillTabs();
    showPanes();
}

void LabPanes::setCover(QWidget* cover)
{
    if (cover == m_cover)
        return;
    if (m_cover)
        m_cover->hide();
    m_cover = cover;
    auto* contentRow = m_mainArea->findChild<QHBoxLayout*>(QStringLiteral("beside"));
    if (cover && contentRow->indexOf(cover) < 0)
        contentRow->insertWidget(0, cover, 1);
    if (cover)
        m_edgeTab->setChecked(false);
    showPanes();
    if (cover)
        cover->show();
}

void LabPanes::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    fillTabs();
    if (m_collapseLevel == requiredCollapseLevel())
        showPanes();
    else
        updateLayout();
}

void LabPanes::setNodeOpen(bool isOpen)
{
    if (!m_isCalm)
        return;
    m_isNodeOpen = isOpen;
    if (isTabbed() && (isOpen || m_tabs->current() == u"node"))
        m_tabs->setCurrent(isOpen ? QStringLiteral("node") : QStringLiteral("picture"));
    showPanes();
}

bool LabPanes::isHistoryPage(const QString& page) const
{
    const auto& pages = m_history->pages();
    return std::any_of(pages.begin(), pages.end(), [&](const HistoryPanel::Page& entry) { return entry.id == page; });
}

void LabPanes::setNodeName(const QString& name)
{
    m_nodeName = name;
    const auto title = name.isEmpty() ? tr("Cluster") : sanitizeLabel(name);
    m_edgeTab->setText(title);
    m_edgeTab->setAccessibleName(name.isEmpty() ? tr("Inspector") : tr("Inspector: %1").arg(title));
    m_edgeTab->setToolTip(
        tr("Open or close the panel of %1 (Ctrl+2)").arg(name.isEmpty() ? tr("the cluster") : sanitizeLine(name)));
    m_edgeTab->update();
    fillTabs();
}

void LabPanes::setGuideTitle(const QString& title)
{
    m_guideTitle = title;
    fillTabs();
}

void LabPanes::setHasGuide(bool hasGuide)
{
    m_hasGuide = hasGuide;
    showPanes();
}

void LabPanes::fillTabs()
{
    QList<TabStrip::Tab> tabs;
    if (m_collapseLevel == CollapseLevel::Everything)
        tabs.append({QStringLiteral("guide"), m_guideTitle});
    tabs.append({QStringLiteral("picture"), tr("Picture")});
    tabs.append({QStringLiteral("node"), m_nodeName.isEmpty() ? tr("Cluster") : sanitizeLabel(m_nodeName)});
    if (m_isCalm && m_story)
        tabs.append({QStringLiteral("story"), tr("Story")});
    for (const auto& page : m_history->pages())
        if (!m_isCalm)
            tabs.append({page.id, page.title});
    QStringList ids;
    for (const auto& tab : tabs)
        ids << tab.id;
    if (std::exchange(m_tabIds, ids) != ids)
        return m_tabs->setTabs(tabs);
    for (const auto& tab : tabs) // only update the titles, so that the focused tab isn't recreated
        m_tabs->setTitle(tab.id, tab.title);
}

bool LabPanes::showPage(const QString& id)
{
    if (id != u"guide" && id != u"picture" && id != u"node" && !isHistoryPage(id))
        return false;
    if (id == u"guide" && isStacked())
        return showPage(QStringLiteral("picture")); // the guide is below the topology
    if (m_isCalm && isHistoryPage(id))
        Q_EMIT detailsRequested();
    if (m_isCalm && id == u"node")
        setNodeOpen(true);
    if (isTabbed() && m_tabs->button(id))
        m_tabs->setCurrent(id);
    if (m_collapseLevel == CollapseLevel::Inspector && (id == u"node" || id == u"picture"))
        m_edgeTab->setChecked(id == u"node");
    if (!isTabbed() && isHistoryPage(id))
        m_history->showPage(id);
    return true;
}

void LabPanes::setInspectorWide(bool wide)
{
    m_isInspectorWide = wide;
    showPanes();
}

void LabPanes::setInspectorTall(bool tall)
{
    if (std::exchange(m_isTallInspectorRequested, tall) != tall)
        updateLayout();
}

/// Returns true if the tall inspector layout is in effect: it was requested, the inspector is visible, and no pane is
/// collapsed. With collapsed panes, the inspector has the full height anyway.
bool LabPanes::isInspectorTall() const
{
    return m_isTallInspectorRequested && m_collapseLevel == CollapseLevel::Nothing && !m_inspector->isHidden();
}

bool LabPanes::hasSpaceBelow() const
{
    return !isInspectorTall() || width() - guideWidth() - inspectorWidth() >= emToPixels(lowerPaneMin);
}

/// Moves the history and step story panes into lowerPaneSplitter(). The inspector isn't reparented, so it keeps its
/// position and the focus.
void LabPanes::placeLowerPanes()
{
    for (auto* pane : {static_cast<QWidget*>(m_history), m_story}) {
        if (!pane || pane->parentWidget() == lowerPaneSplitter())
            continue;
        auto* focus = QApplication::focusWidget();
        lowerPaneSplitter()->addWidget(pane);
        if (pane->isAncestorOf(focus))
            focus->setFocus(Qt::OtherFocusReason);
    }
}

QList<QWidget*> LabPanes::focusStops() const
{
    const auto page = m_tabs->current();
    auto* shown = page == u"guide" ? m_guide
        : page == u"picture"       ? m_topology
        : page == u"node"          ? m_inspector
        : page == u"story"         ? m_story
                                   : static_cast<QWidget*>(m_history);
    if (m_cover && m_collapseLevel != CollapseLevel::Everything)
        return {m_guide, m_cover};
    if (m_cover && page != u"guide")
        shown = m_cover;
    switch (m_collapseLevel) {
    case CollapseLevel::Nothing:
        break;
    case CollapseLevel::Inspector:
        return {
            m_guide, m_topology, m_edgeTab->isChecked() ? m_inspector : static_cast<QWidget*>(m_edgeTab), m_history};
    case CollapseLevel::AllButGuide:
        return {m_guide, m_tabRow, shown};
    case CollapseLevel::Everything:
        return {m_tabRow, shown};
    }
    if (!m_isCalm)
        return {m_guide, m_topology, m_inspector, m_history};
    QList<QWidget*> stops{m_guide, m_topology};
    if (m_isNodeOpen)
        stops << m_inspector;
    if (shouldShowStory())
        stops << m_story;
    return stops;
}

bool LabPanes::showsGuide() const { return m_guide->isVisibleTo(this); }

bool LabPanes::showsTopology() const
{
    return m_topology->isVisibleTo(this) && !(m_collapseLevel == CollapseLevel::Inspector && m_edgeTab->isChecked());
}

/// Returns true if the step story pane should be visible. A short window cannot fit both that pane and a node's open
/// inspector.
bool LabPanes::shouldShowStory() const
{
    if (!m_isCalm || !m_story || !hasSpaceBelow())
        return false;
    return isTabbed() ? m_tabs->current() == u"story" : !m_isNodeOpen || height() >= emToPixels(storyWithNodeHeightMin);
}

QString LabPanes::pageContaining(const QWidget* widget) const
{
    if (!widget)
        return {};
    if (m_guide->isAncestorOf(widget))
        return QStringLiteral("guide");
    if (m_topology->isAncestorOf(widget))
        return QStringLiteral("picture");
    if (m_inspector->isAncestorOf(widget))
        return QStringLiteral("node");
    if (m_story && m_story->isAncestorOf(widget))
        return QStringLiteral("story");
    return m_history->isAncestorOf(widget) ? m_history->currentPage() : QString();
}

/// Switches the layout to `level`. The pane that has the keyboard focus stays visible and keeps the focus.
void LabPanes::setCollapseLevel(CollapseLevel level)
{
    if (level == m_collapseLevel)
        return;
    auto* focus = QApplication::focusWidget();
    const auto page = pageContaining(focus);
    m_collapseLevel = level;
    if (level == CollapseLevel::Inspector) {
        m_inspector->setParent(this); // overlay the other panes
    } else if (m_inspector->parentWidget() == this) {
        m_middle->insertWidget(1, m_inspector);
    }
    setLook(m_inspector, "floats", level == CollapseLevel::Inspector ? QStringLiteral("true") : QString());
    auto* tabRowLayout = level == CollapseLevel::Everything ? m_column : m_mainAreaLayout;
    if (tabRowLayout->indexOf(m_tabRow) < 0)
        tabRowLayout->insertWidget(0, m_tabRow);
    fillTabs();
    if (level == CollapseLevel::Everything && page.isEmpty())
        m_tabs->setCurrent(QStringLiteral("guide")); // with a single pane, start with the instructions
    else if (m_tabs->button(page))
        m_tabs->setCurrent(page);
    m_edgeTab->setChecked(page == u"node");
    showPanes();
    if (!page.isEmpty()) // otherwise `focus` may be a tab that has just been deleted
        focus->setFocus(Qt::OtherFocusReason);
    Q_EMIT collapseLevelChanged();
}

void LabPanes::showPanes()
{
    const auto page = m_tabs->current();
    const bool isSinglePane = m_collapseLevel == CollapseLevel::Everything;
    const bool isInspectorFloating = m_collapseLevel == CollapseLevel::Inspector;
    const bool inHistory = isTabbed() && isHistoryPage(page);
    if (inHistory && m_history->currentPage() != page)
        m_history->tabs()->setCurrent(page);
    m_history->setDisplayMode(!isTabbed() ? HistoryPanel::DisplayMode::Full
            : inHistory                   ? HistoryPanel::DisplayMode::SinglePage
                                          : HistoryPanel::DisplayMode::TimeLineOnly);
    m_tabRow->setVisible(isTabbed() && (isSinglePane || !m_cover) && (!isEmbedded() || page != u"picture"));
    m_rows->setVisible(!m_cover);
    const bool needsFullArea =
        (m_collapseLevel == CollapseLevel::AllButGuide && m_isInspectorWide && page == u"node") ||
        (isStacked() && page != u"picture");
    m_guide->setVisible(isSinglePane ? page == u"guide" : m_hasGuide && !needsFullArea);
    m_mainArea->setVisible(!isSinglePane || page != u"guide");
    m_middle->setVisible(!inHistory && !(isTabbed() && page == u"story"));
    m_topologyRows->setVisible(!isTabbed() || page == u"picture");
    m_inspector->setVisible(isInspectorFloating ? m_edgeTab->isChecked()
            : isTabbed()                        ? page == u"node"
                                                : !m_isCalm || m_isNodeOpen);
    m_edgeTab->setVisible(isInspectorFloating && !m_cover);
    updateLayout();
}

void LabPanes::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    isEmbedded() ? showPanes() : updateLayout();
}

/// Updates the layout. A hidden widget doesn't lay out its children, so their sizes may be stale.
void LabPanes::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    updateLayout();
}

/// Closes the inspector on Esc, if the inspector overlays the topology or was opened beside it. While the user is
/// typing, Esc is meant for a completion popup, so the inspector stays open. Otherwise further keys would go to the
/// topology, where they could stop a node.
void LabPanes::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Escape || isTyping())
        return QWidget::keyPressEvent(event);
    if (m_isCalm && m_inspector->isVisible())
        return Q_EMIT closeRequested();
    if (m_collapseLevel != CollapseLevel::Inspector || !m_edgeTab->isChecked())
        return QWidget::keyPressEvent(event);
    m_edgeTab->setChecked(false);
    m_edgeTab->setFocus(Qt::OtherFocusReason);
}

void LabPanes::updateLayout()
{
    if (const auto level = requiredCollapseLevel(); level != m_collapseLevel)
        return setCollapseLevel(level); // calls this function again
    // In a very short window, only the topology tab keeps the timeline; the inspector needs the space.
    const bool hasTimeLine =
        m_history->timeLine() && (m_tabs->current() == u"picture" || height() >= emToPixels(nodeHeightMin));
    const auto margins = m_tabRow->layout()->contentsMargins();
    m_tabs->setRoom(width() - (m_collapseLevel == CollapseLevel::AllButGuide ? guideWidth() : 0) - margins.left() -
        margins.right());
    placeLowerPanes();
    m_history->setVisible(!m_isCalm && hasSpaceBelow() &&
        (m_history->displayMode() != HistoryPanel::DisplayMode::TimeLineOnly || hasTimeLine));
    if (m_story)
        m_story->setVisible(shouldShowStory());
    m_guide->setMinimumWidth(guideWidthMin());
    m_inspector->setMinimumWidth(m_collapseLevel == CollapseLevel::Nothing ? inspectorWidthMin() : 0);
    const int guide = guideWidth(), middle = std::max(1, width() - guide);
    m_columns->setSizes({guide, middle});
    updateStacking();
    if (m_collapseLevel == CollapseLevel::Nothing)
        m_middle->setSizes({std::max(1, middle - inspectorWidth()), inspectorWidth()});
    const int history = m_isCalm ? 0 : historyHeight(), story = m_isCalm ? storyHeight() : 0;
    lowerPaneSplitter()->setSizes({std::max(1, height() - history - story), history, story});
    placeInspector();
    const bool opensBeside = m_isCalm && m_collapseLevel == CollapseLevel::Nothing && !m_isInspectorWide;
    const QSize panelSpace(inspectorWidth() + m_middle->handleWidth(), m_story && !shouldShowStory() ? story + 1 : 0);
    Q_EMIT panelSpaceChanged(opensBeside ? panelSpace : QSize(0, 0), m_isNodeOpen);
    Q_EMIT arranged();
}

bool LabPanes::isStacked() const
{
    constexpr double sideBySideWidthMin = 46; // in em
    return isEmbedded() && width() < emToPixels(sideBySideWidthMin);
}

void LabPanes::updateStacking()
{
    constexpr double topologyFraction = 0.45;
    if (const int guideIndex = isStacked() ? 1 : 0; m_columns->indexOf(m_guide) != guideIndex) {
        m_columns->setOrientation(isStacked() ? Qt::Vertical : Qt::Horizontal);
        m_columns->insertWidget(guideIndex, m_guide);
        return updateLayout();
    }
    if (const int topologyHeight = int(height() * topologyFraction); isStacked())
        m_columns->setSizes({topologyHeight, height() - topologyHeight});
}

int LabPanes::guideWidth() const
{
    if (isStacked() || !m_hasGuide)
        return 0;
    const double widthEm = usesSavedWidths() ? (m_isCalm ? m_calmGuideWidthEm : m_guideWidthEm) : 0;
    return std::min(std::max(emToPixels(widthEm), guideWidthMin()), width() / 2);
}

int LabPanes::inspectorWidth() const
{
    if (m_isInspectorWide)
        return int(width() * wideInspectorFraction);
    const int widthMax = width() - guideWidth() - emToPixels(m_isCalm ? calmTopologyWidthMin : topologyWidthMin);
    return usesSavedWidths() ? std::min(emToPixels(m_inspectorWidthEm), std::max(inspectorWidthMin(), widthMax))
                             : inspectorWidthMin();
}

int LabPanes::inspectorWidthMin() const { return emToPixels(m_isCalm ? calmInspectorMin : inspectorMin); }

/// Returns the guide's minimum width in pixels. The width scales with the font size. It has a fixed lower limit,
/// because the guide's fields and icons don't shrink with the font.
int LabPanes::guideWidthMin() const
{
    constexpr int controlsWidthPixels = 214;
    return std::max(emToPixels(m_isCalm ? calmGuideMin : guideMin), controlsWidthPixels);
}

int LabPanes::historyHeight() const
{
    const bool hasPage = m_history->displayMode() == HistoryPanel::DisplayMode::Full && !m_history->isCollapsed();
    return hasPage ? timeLineHeight() +
            std::min(emToPixels(std::max(m_historyHeightEm, historyMin)), int(height() * historyFractionMax))
                   : m_history->sizeHint().height();
}

int LabPanes::storyHeight() const
{
    return std::min(emToPixels(std::max(m_storyHeightEm, storyMin)), int(height() * storyFractionMax));
}

/// Positions the floating inspector over the topology, next to the edge tab. It extends to the bottom to make the most
/// of a short window.
void LabPanes::placeInspector()
{
    if (m_collapseLevel != CollapseLevel::Inspector)
        return;
    const QRect area(m_rows->mapTo(this, QPoint()), m_rows->size());
    const int overlayWidth = m_isInspectorWide ? area.width() : std::min(emToPixels(m_inspectorWidthEm), area.width());
    m_inspector->setGeometry(area.right() + 1 - overlayWidth, area.top(), overlayWidth, area.height());
    m_inspector->raise();
}

int LabPanes::timeLineHeight() const { return m_history->timeLine() ? m_history->timeLine()->sizeHint().height() : 0; }

/// Saves the new pane size after the user has moved a splitter. Temporary sizes, caused by a wide inspector or
/// collapsed panes, are not saved.
void LabPanes::savePaneSizes()
{
    if (sender() == m_columns && usesSavedWidths())
        m_isCalm ? savePaneSize("calmGuide", m_calmGuideWidthEm, m_guide->width())
                 : savePaneSize("guide", m_guideWidthEm, m_guide->width());
    else if (sender() == m_middle && usesSavedWidths())
        savePaneSize("inspector", m_inspectorWidthEm, m_inspector->width());
    else if (sender() == lowerPaneSplitter() && m_isCalm && shouldShowStory())
        savePaneSize("story", m_storyHeightEm, m_story->height());
    else if (sender() == lowerPaneSplitter() && !m_isCalm && !m_history->isCollapsed() && !isTabbed())
        savePaneSize("history", m_historyHeightEm, m_history->height() - timeLineHeight());
    placeInspector();
}

/// Converts `size` from pixels to em, and stores it in `sizeEm` and in the settings.
void LabPanes::savePaneSize(const char* pane, double& sizeEm, int size)
{
    sizeEm = double(size) / Theme::letter();
    QSettings().setValue(QStringLiteral("panes/") + QLatin1String(pane), sizeEm);
}

} // namespace halab::app
