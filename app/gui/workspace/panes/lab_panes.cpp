#include "gui/workspace/panes/lab_panes.h"

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/workspace/panes/bottom_pane.h"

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

// All sizes are in em. Below the first three, more panes collapse into tabs.
constexpr double collapseToTabsBelowWidth = 70, collapseToTabsBelowHeight = 36, collapseGuideBelow = 44;
constexpr double defaultGuideWidth = 27.5, defaultSideWidth = 27, guideMin = 22;
/// The window width, in em, below which the exercise guide gets only its minimum width.
constexpr double narrowGuideBelow = 92;
/// Default pane heights, in em. The topology view gets topologyHeightPreferred, which fits full-size node cards. The
/// bottom pane gets the remaining height, clamped to bottomPaneDefaultMin and bottomPaneDefaultMax.
constexpr double topologyHeightPreferred = 40, bottomPaneDefaultMin = 12.5, bottomPaneDefaultMax = 28;
/// What a step's low pane gives to the topology view, and what a tall pane takes from it, within the limits above.
constexpr double paneHeightStep = 4;
constexpr double topologyHeightMin = 13, bottomPaneMin = 8;
constexpr double savedPaneSizeMax = 200;
constexpr QLatin1String collapsedKey{"panes/historyFolded"};

/// Saves a pane's size in the settings, and returns it in em.
double savePaneSize(const char* pane, int pixels)
{
    const double size = double(pixels) / Theme::letter();
    QSettings().setValue(QStringLiteral("panes/") + QLatin1String(pane), size);
    return size;
}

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

/// Returns the guide's minimum width in pixels. It has a fixed lower limit, because the guide's fields and icons don't
/// shrink with the font.
int guideWidthMin()
{
    constexpr int controlsWidthPixels = 214;
    return std::max(emToPixels(guideMin), controlsWidthPixels);
}

/// Returns true if an editable text field has the focus. All of Qt's text fields have a readOnly property.
bool isTyping()
{
    const auto* focus = QApplication::focusWidget();
    const auto isReadOnly = focus ? focus->property("readOnly") : QVariant();
    return isReadOnly.isValid() && !isReadOnly.toBool();
}

} // namespace

LabPanes::LabPanes(QWidget* guide, QWidget* topology, BottomPane* bottomPane, QWidget* parent)
    : QWidget(parent)
    , m_guide(guide)
    , m_topology(topology)
    , m_bottomPane(bottomPane)
    , m_column(new QVBoxLayout(this))
    , m_columns(makeSplitter(Qt::Horizontal, this))
    , m_mainArea(new QWidget(m_columns))
    , m_mainAreaLayout(new QVBoxLayout(m_mainArea))
    , m_rows(makeSplitter(Qt::Vertical, m_mainArea))
    , m_tabRow(new QWidget(m_mainArea))
    , m_tabs(new TabStrip(m_tabRow, TabStrip::Look::Segments))
    , m_guideWidthEm(savedPaneSize("guide", defaultGuideWidth))
    , m_bottomPaneHeightEm(savedPaneSize("history", 0))
    , m_sideWidthEm(savedPaneSize("side", defaultSideWidth))
{
    for (auto* column : {m_column, m_mainAreaLayout}) {
        column->setContentsMargins(0, 0, 0, 0);
        column->setSpacing(0);
    }
    m_rows->addWidget(topology);
    m_rows->addWidget(bottomPane);
    m_rows->setStretchFactor(0, 1);
    m_tabRow->setObjectName(QStringLiteral("pageTabs"));
    auto* row = new QHBoxLayout(m_tabRow);
    row->setContentsMargins(8, 4, 8, 4);
    row->addWidget(m_tabs);
    row->addStretch(1);
    m_tabRow->hide();
    m_mainAreaLayout->addWidget(m_tabRow);
    m_mainAreaLayout->addWidget(m_rows, 1);
    m_columns->addWidget(guide);
    m_columns->addWidget(m_mainArea);
    m_columns->setStretchFactor(1, 1);
    m_column->addWidget(m_columns, 1);
    bottomPane->setCollapsed(QSettings().value(collapsedKey).toBool());
    fillTabs();

    connect(m_columns, &QSplitter::splitterMoved, this, [this] {
        if (!isTabbed() && width() >= emToPixels(narrowGuideBelow))
            (m_isGuideOnRight ? m_sideWidthEm : m_guideWidthEm) =
                savePaneSize(m_isGuideOnRight ? "side" : "guide", m_guide->width());
    });
    connect(m_rows, &QSplitter::splitterMoved, this, &LabPanes::onBottomPaneResized);
    connect(bottomPane, &BottomPane::collapsedChanged, this, [this](bool isCollapsed) {
        if (!m_isGuideOnRight)
            QSettings().setValue(collapsedKey, isCollapsed);
        updateLayout();
    });
    connect(bottomPane->tabs(), &TabStrip::currentChanged, this, [this](const QString& page) {
        if (m_bottomPane->findPage(m_tabs->current()) && m_tabs->button(page))
            m_tabs->setCurrent(page);
    });
    connect(bottomPane, &BottomPane::tabsChanged, this, &LabPanes::fillTabs);
    connect(bottomPane, &BottomPane::heightRequestChanged, this, &LabPanes::updateLayout);
    connect(m_tabs, &TabStrip::currentChanged, this, [this](const QString& page) {
        if (isTabbed() && m_bottomPane->findPage(page))
            m_bottomPane->tabs()->setCurrent(page);
        updateLayout();
    });
    connect(&Theme::instance(), &Theme::changed, this, &LabPanes::updateLayout);
}

void LabPanes::setCover(QWidget* cover)
{
    if (cover == m_cover)
        return;
    if (m_cover)
        m_cover->hide();
    m_cover = cover;
    if (cover && m_mainAreaLayout->indexOf(cover) < 0)
        m_mainAreaLayout->addWidget(cover, 1);
    updateLayout();
    if (cover)
        cover->show();
}

void LabPanes::setGuideTitle(const QString& title)
{
    m_guideTitle = title;
    fillTabs();
}

void LabPanes::setPaneHeight(lab::PaneHeight height)
{
    if (std::exchange(m_paneHeight, height) != height)
        updateLayout();
}

void LabPanes::setGuideOnRight(bool isOnRight)
{
    if (std::exchange(m_isGuideOnRight, isOnRight) != isOnRight) { // A design begins with the topology alone.
        m_bottomPane->setCollapsesTimeControls(isOnRight);
        m_bottomPane->setCollapsed(isOnRight || QSettings().value(collapsedKey).toBool());
    }
    updateLayout();
}

void LabPanes::setHasGuide(bool hasGuide)
{
    m_hasGuide = hasGuide;
    updateLayout();
}

void LabPanes::fillTabs()
{
    QList<TabStrip::Tab> tabs;
    if (m_collapseLevel == CollapseLevel::Everything)
        tabs.append({QStringLiteral("guide"), m_guideTitle});
    tabs.append({QStringLiteral("picture"), tr("Topology")});
    m_tabs->updateTabs(tabs + m_bottomPane->visibleTabs());
}

bool LabPanes::showPage(const QString& id)
{
    if (const auto* page = m_bottomPane->findPage(id); page && page->isLent) {
        Q_EMIT lentPageRequested();
        return showPage(QStringLiteral("guide"));
    }
    if (id == u"guide" && isStacked())
        return showPage(QStringLiteral("picture")); // the guide is below the topology view
    if (id == u"picture") {
        m_bottomPane->setMaximized(false);
    } else if (id != u"guide") {
        const auto* page = m_bottomPane->findPage(id);
        if (!page || page->visibility == BottomPane::Visibility::Hidden)
            return false;
        if (page->visibility == BottomPane::Visibility::WithDetails)
            Q_EMIT detailsRequested();
        m_bottomPane->showPage(id);
    }
    if (isTabbed() && m_tabs->button(id))
        m_tabs->setCurrent(id);
    return true;
}

QList<QWidget*> LabPanes::focusStops() const
{
    QList<QWidget*> stops{m_guide, m_tabRow, m_cover, m_topology};
    if (m_collapseLevel == CollapseLevel::Everything)
        stops.swapItemsAt(0, 1); // the guide is one of the tabs
    else if (m_isGuideOnRight)
        stops.move(0, stops.indexOf(m_topology));
    if (m_bottomPane->displayMode() != BottomPane::DisplayMode::TimeControlsOnly && !m_bottomPane->isBlank())
        stops << m_bottomPane;
    stops.removeIf([this](const QWidget* pane) { return !pane || !pane->isVisibleTo(this); });
    return stops;
}

bool LabPanes::showsGuide() const { return m_guide->isVisibleTo(this); }

bool LabPanes::showsTopology() const { return m_topology->isVisibleTo(this); }

QString LabPanes::pageContaining(const QWidget* widget) const
{
    if (m_guide->isAncestorOf(widget))
        return QStringLiteral("guide");
    if (m_topology->isAncestorOf(widget))
        return QStringLiteral("picture");
    return m_bottomPane->isAncestorOf(widget) ? m_bottomPane->currentPage() : QString();
}

LabPanes::CollapseLevel LabPanes::requiredCollapseLevel() const
{
    if (!isEmbedded() && width() < emToPixels(collapseGuideBelow))
        return CollapseLevel::Everything;
    // Use the window's height. The height of this widget changes with the bars that a collapsed layout shows.
    const bool isSmall =
        width() < emToPixels(collapseToTabsBelowWidth) || window()->height() < emToPixels(collapseToTabsBelowHeight);
    return isEmbedded() || isSmall ? CollapseLevel::AllButGuide : CollapseLevel::Nothing;
}

/// Switches the layout to `level`. The pane that has the keyboard focus stays visible and keeps the focus.
void LabPanes::setCollapseLevel(CollapseLevel level)
{
    if (std::exchange(m_collapseLevel, level) == level)
        return;
    auto* focus = QApplication::focusWidget();
    const auto page = pageContaining(focus);
    auto* tabRowLayout = level == CollapseLevel::Everything ? m_column : m_mainAreaLayout;
    if (tabRowLayout->indexOf(m_tabRow) < 0)
        tabRowLayout->insertWidget(0, m_tabRow);
    {
        const QSignalBlocker blocker(m_tabs);
        fillTabs();
        const auto firstTab = level == CollapseLevel::Everything ? QStringLiteral("guide") : QStringLiteral("picture");
        m_tabs->setCurrent(m_tabs->button(page) ? page : firstTab);
    }
    updateVisibility();
    if (!page.isEmpty()) // otherwise `focus` may be a tab that has just been deleted
        focus->setFocus(Qt::OtherFocusReason);
}

void LabPanes::updateLayout()
{
    setCollapseLevel(requiredCollapseLevel());
    updateVisibility();
    updateSizes();
    Q_EMIT arranged();
}

void LabPanes::updateVisibility()
{
    using enum BottomPane::DisplayMode;
    const auto page = m_tabs->current();
    const bool isSinglePane = m_collapseLevel == CollapseLevel::Everything;
    const auto tabbedMode = m_bottomPane->findPage(page) ? SinglePage : TimeControlsOnly;
    m_bottomPane->setDisplayMode(isTabbed() ? tabbedMode : Full);
    m_bottomPane->setVisible(m_bottomPane->displayMode() != TimeControlsOnly || m_bottomPane->hasDetails());
    m_topology->setVisible(isTabbed() ? page == u"picture" : !m_bottomPane->isMaximized());
    m_tabRow->setVisible(isTabbed() && (isSinglePane || !m_cover) && (!isEmbedded() || page != u"picture"));
    m_rows->setVisible(!m_cover);
    setLook(m_rows, "look", m_bottomPane->isBlank() ? QStringLiteral("blank") : QString());
    m_rows->handle(1)->setEnabled(!m_bottomPane->isBlank());
    m_guide->setVisible(isSinglePane ? page == u"guide" : m_hasGuide && (!isStacked() || page == u"picture"));
    m_mainArea->setVisible(!isSinglePane || page != u"guide");
}

void LabPanes::updateSizes()
{
    constexpr double stackedTopologyFraction = 0.45;
    const auto margins = m_tabRow->layout()->contentsMargins();
    m_tabs->setRoom(width() - (m_collapseLevel == CollapseLevel::AllButGuide ? guideWidth() : 0) - margins.left() -
        margins.right());
    m_guide->setMinimumSize(guideWidthMin(), emToPixels(bottomPaneMin)); // it scrolls

    m_columns->setOrientation(isStacked() ? Qt::Vertical : Qt::Horizontal);
    if (const int guideIndex = isStacked() || m_isGuideOnRight ? 1 : 0; m_columns->indexOf(m_guide) != guideIndex)
        m_columns->insertWidget(guideIndex, m_guide);
    const int first = isStacked() ? int(height() * stackedTopologyFraction)
        : m_isGuideOnRight        ? std::max(1, width() - guideWidth())
                                  : guideWidth();
    m_columns->setSizes({first, std::max(1, (isStacked() ? height() : width()) - first)});
    m_rows->setSizes({std::max(1, height() - bottomPaneHeight()), bottomPaneHeight()});
}

bool LabPanes::isStacked() const
{
    constexpr double sideBySideWidthMin = 46; // in em
    return isEmbedded() && width() < emToPixels(sideBySideWidthMin);
}

int LabPanes::guideWidth() const
{
    if (isStacked() || !m_hasGuide)
        return 0;
    const double widthEm = isTabbed() || width() < emToPixels(narrowGuideBelow) ? 0
        : m_isGuideOnRight                                                      ? m_sideWidthEm
                                                                                : m_guideWidthEm;
    return std::min(std::max(emToPixels(widthEm), guideWidthMin()), width() / 2);
}

int LabPanes::bottomPaneHeight() const
{
    if (isTabbed() || m_bottomPane->isCollapsed())
        return m_bottomPane->sizeHint().height();
    const double change = paneHeightStep * (int(m_paneHeight) - int(lab::PaneHeight::Normal));
    const int normal = m_bottomPaneHeightEm > 0
        ? emToPixels(std::max(m_bottomPaneHeightEm, bottomPaneMin))
        : std::clamp(height() - emToPixels(topologyHeightPreferred - change), emToPixels(bottomPaneDefaultMin),
              emToPixels(bottomPaneDefaultMax));
    const int heightMax = height() - emToPixels(topologyHeightMin);
    // A low pane also leaves more room above a tall page, unless the window is too low for that.
    const int tallPageMax = m_paneHeight == lab::PaneHeight::Low
        ? std::max(heightMax - emToPixels(2 * paneHeightStep), emToPixels(bottomPaneDefaultMax))
        : heightMax;
    return std::min(std::max(normal, std::min(m_bottomPane->requestedHeight(), tallPageMax)), heightMax);
}

/// Stores the bottom pane's height after the user has moved the splitter. The height normally applies to all pages of
/// the pane. If the current page requests extra height, as the editor does, only that page's height changes. Enlarging
/// the editor therefore does not permanently shrink the topology view.
void LabPanes::onBottomPaneResized()
{
    if (isTabbed() || m_bottomPane->isCollapsed())
        return;
    const auto& page = *m_bottomPane->findPage(m_bottomPane->currentPage());
    if (const int requested = m_bottomPane->requestedHeight(); requested >= bottomPaneHeight()) {
        const QSignalBlocker blocker(m_bottomPane);
        m_bottomPane->setPageHeight(
            page.id, page.heightEm + double(m_bottomPane->height() - requested) / Theme::letter());
    } else {
        m_bottomPaneHeightEm = savePaneSize("history", m_bottomPane->height());
    }
}

void LabPanes::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

/// Updates the layout. A hidden widget doesn't lay out its children, so their sizes may be stale.
void LabPanes::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    updateLayout();
}

/// Closes the node inspector on Esc, unless the user is typing. While typing, Esc is meant for a completion popup.
/// Closing the inspector then would send the next keystrokes to the topology view, where they could stop a node.
void LabPanes::keyPressEvent(QKeyEvent* event)
{
    const auto page = isTabbed() ? m_tabs->current() : m_bottomPane->currentPage();
    if (event->key() == Qt::Key_Escape && !isTyping() && page == u"node")
        Q_EMIT closeRequested();
    else
        QWidget::keyPressEvent(event);
}

} // namespace halab::app
