#include "gui/workspace/panes/bottom_pane.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/page_stack.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QHBoxLayout>
#include <QMouseEvent>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

BottomPane::BottomPane(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("bottomPane"));
    setAccessibleName(tr("Pages below the topology"));
    m_column = makeTightColumn(this);
    m_header = new QWidget(this);
    m_headerRow = new QHBoxLayout(m_header);
    m_headerRow->setContentsMargins(10, 2, 8, 2);
    m_headerRow->setSpacing(6);
    m_tabs = new TabStrip(m_header, TabStrip::Look::Segments);
    m_maximizeButton = makeIconButton(m_header, "maximizePane", tr("Use the whole height"), {});
    m_maximizeButton->setProperty("kind", "bare");
    m_maximizeButton->setCheckable(true);
    m_collapseButton = makeIconButton(m_header, "collapsePane", {}, {}); // applyTheme() sets its texts
    m_collapseButton->setProperty("kind", "bare");
    m_headerRow->addWidget(m_tabs);
    m_headerRow->addStretch();
    m_headerRow->addWidget(m_maximizeButton);
    m_headerRow->addWidget(m_collapseButton);
    m_column->addWidget(m_header);
    m_stack = new PageStack(this);
    m_stack->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored); // no page dictates the size of the pane
    m_column->addWidget(m_stack, 1);

    connect(m_collapseButton, &QToolButton::clicked, this, [this] { setCollapsed(!m_isCollapsed); });
    connect(m_tabs, &TabStrip::currentChanged, this, [this] {
        updateLayout();
        Q_EMIT heightRequestChanged();
    });
    connect(m_maximizeButton, &QToolButton::toggled, this, [this](bool on) {
        if (on)
            setCollapsed(false);
        Q_EMIT heightRequestChanged();
    });
    connect(m_tabs, &TabStrip::clicked, this, [this] {
        m_wasExpandedByClick = m_isCollapsed;
        setCollapsed(false);
    });
    connect(m_tabs, &TabStrip::doubleClicked, this, [this] {
        if (!m_wasExpandedByClick)
            setCollapsed(true);
    });
    connect(&Theme::instance(), &Theme::changed, this, &BottomPane::applyTheme);
    applyTheme();
}

void BottomPane::setTimeControls(QWidget* timeControls)
{
    m_timeControls = timeControls;
    m_column->addWidget(timeControls);
}

void BottomPane::setStatusBar(QWidget* statusBar)
{
    m_statusBar = statusBar;
    m_column->insertWidget(m_column->indexOf(m_stack) + 1, statusBar);
}

void BottomPane::addPage(const Page& page, int index)
{
    m_pages.insert(index < 0 ? m_pages.size() : index, page);
    m_stack->addWidget(page.page);
    if (page.tools)
        m_headerRow->insertWidget(m_headerRow->indexOf(m_maximizeButton), page.tools, 1);
    updateTabs();
}

const BottomPane::Page* BottomPane::findPage(const QString& id) const
{
    const auto found = std::ranges::find(m_pages, id, &Page::id);
    return found == m_pages.end() ? nullptr : &*found;
}

BottomPane::Page& BottomPane::pageWithId(const QString& id)
{
    Q_ASSERT(findPage(id));
    return *std::ranges::find(m_pages, id, &Page::id);
}

QList<TabStrip::Tab> BottomPane::visibleTabs() const
{
    QList<TabStrip::Tab> tabs;
    for (const auto& page : m_pages)
        if (!page.isLent && !(page.isOverview && m_isOnDemand) &&
            (page.visibility == Visibility::Always || (page.visibility == Visibility::WithDetails && m_hasDetails)))
            tabs.append({page.id, page.title});
    return tabs;
}

void BottomPane::updateTabs()
{
    m_tabs->updateTabs(visibleTabs());
    updateLayout();
    Q_EMIT tabsChanged();
}

void BottomPane::setPageTitle(const QString& id, const QString& title)
{
    if (std::exchange(pageWithId(id).title, title) != title)
        updateTabs();
}

void BottomPane::setPageVisibility(const QString& id, Visibility visibility)
{
    if (std::exchange(pageWithId(id).visibility, visibility) != visibility)
        updateTabs();
}

void BottomPane::setPageHeight(const QString& id, double heightEm)
{
    if (std::exchange(pageWithId(id).heightEm, heightEm) != heightEm)
        Q_EMIT heightRequestChanged();
}

void BottomPane::setPageLent(const QString& id, bool isLent)
{
    Page& page = pageWithId(id);
    if (std::exchange(page.isLent, isLent) == isLent)
        return;
    if (isLent) {
        m_stack->removeWidget(page.page);
    } else {
        m_stack->addWidget(page.page);
        if (page.tools)
            m_headerRow->insertWidget(m_headerRow->indexOf(m_maximizeButton), page.tools, 1);
    }
    updateTabs();
}

void BottomPane::setPageLiveOnly(const QString& id, bool isLiveOnly)
{
    pageWithId(id).isLiveOnly = isLiveOnly;
    updateLayout();
}

void BottomPane::setHasDetails(bool hasDetails)
{
    if (std::exchange(m_hasDetails, hasDetails) == hasDetails)
        return;
    updateTabs();
    Q_EMIT heightRequestChanged();
}

void BottomPane::showPage(const QString& id)
{
    m_tabs->setCurrent(id);
    setCollapsed(false);
    setRequested(true);
}

void BottomPane::setOnDemand(bool isOnDemand)
{
    if (std::exchange(m_isOnDemand, isOnDemand) == isOnDemand)
        return;
    updateTabs();
    Q_EMIT heightRequestChanged();
}

void BottomPane::dismiss() { setRequested(false); }

void BottomPane::setRequested(bool isRequested)
{
    if (std::exchange(m_isRequested, isRequested) == isRequested || !m_isOnDemand)
        return;
    updateLayout();
    Q_EMIT heightRequestChanged();
}

bool BottomPane::isBlank() const
{
    return m_isOnDemand && m_displayMode == DisplayMode::Full && (!m_isRequested || !findPage(currentPage()));
}

QString BottomPane::currentPage() const { return m_tabs->current(); }

int BottomPane::requestedHeight() const
{
    const auto* page = findPage(currentPage());
    if (!page || page->heightEm <= 0 || isBlank())
        return 0;
    int height = qRound(page->heightEm * Theme::letter());
    for (const auto* bar : {m_header, m_statusBar, m_timeControls})
        height += bar && !bar->isHidden() ? bar->sizeHint().height() : 0;
    return height;
}

void BottomPane::setMaximized(bool isMaximized) { m_maximizeButton->setChecked(isMaximized); }

bool BottomPane::isMaximized() const { return m_maximizeButton->isChecked(); }

void BottomPane::setCollapsesTimeControls(bool on)
{
    m_collapsesTimeControls = on;
    updateLayout();
}

void BottomPane::setCollapsed(bool collapsed)
{
    if (collapsed == m_isCollapsed)
        return;
    m_isCollapsed = collapsed;
    if (collapsed)
        setMaximized(false);
    updateLayout();
    applyTheme();
    Q_EMIT collapsedChanged(collapsed);
}

void BottomPane::setDisplayMode(DisplayMode mode)
{
    if (mode == m_displayMode)
        return;
    m_displayMode = mode;
    updateLayout();
}

void BottomPane::updateLayout()
{
    const bool hasRoom =
        m_displayMode == DisplayMode::SinglePage || (m_displayMode == DisplayMode::Full && !m_isCollapsed);
    const bool hasPage = hasRoom && !isBlank();
    setLook(this, "look", isBlank() ? QStringLiteral("blank") : QString());
    m_header->setVisible(m_displayMode != DisplayMode::TimeControlsOnly && !isBlank());
    for (auto* control : std::initializer_list<QWidget*>{m_tabs, m_maximizeButton, m_collapseButton})
        control->setVisible(m_displayMode == DisplayMode::Full);
    m_stack->setVisible(hasPage);
    const auto* current = findPage(currentPage());
    const int toolsWidth =
        current && current->tools ? std::max(current->tools->minimumSizeHint().width(), width() / 4) : 0;
    m_tabs->setRoom(width() - toolsWidth - 4 * m_collapseButton->sizeHint().width()); // both buttons, and the margins

    if (current && !current->isLent)
        m_stack->setCurrentWidget(current->page);
    for (const auto& page : std::as_const(m_pages))
        if (page.tools && !page.isLent)
            page.tools->setVisible(hasPage && &page == current);
    // In a very short window, only the tab of the topology view has space for the timeline.
    constexpr int singlePageHeightMinEm = 19;
    const bool isCramped =
        m_displayMode == DisplayMode::SinglePage && height() < singlePageHeightMinEm * Theme::letter();
    if (m_timeControls)
        m_timeControls->setVisible(m_hasDetails && !isCramped &&
            !(m_collapsesTimeControls && m_isCollapsed && m_displayMode == DisplayMode::Full) &&
            !(hasPage && current && current->isLiveOnly));
    if (m_statusBar)
        m_statusBar->setVisible(
            hasPage && m_displayMode == DisplayMode::Full && current && current->visibility == Visibility::WithDetails);
    // Without a page, fix the height to that of the timeline and the tabs, regardless of the splitter.
    setSizePolicy(QSizePolicy::Preferred, hasRoom ? QSizePolicy::Preferred : QSizePolicy::Fixed);
}

void BottomPane::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateLayout();
}

void BottomPane::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (m_displayMode == DisplayMode::Full && m_header->geometry().contains(event->position().toPoint()))
        setCollapsed(!m_isCollapsed);
}

void BottomPane::applyTheme()
{
    const auto name = m_isCollapsed ? tr("Show the page below the tabs") : tr("Hide the page below the tabs");
    m_maximizeButton->setIcon(symbolIcon(Symbol::Heighten, Theme::instance().colors().muted));
    m_collapseButton->setAccessibleName(name);
    m_collapseButton->setToolTip(tr("%1 (double-click the tabs)").arg(name));
    m_collapseButton->setIcon(symbolIcon(m_isCollapsed ? Symbol::Up : Symbol::Down, Theme::instance().colors().muted));
}

} // namespace halab::app
