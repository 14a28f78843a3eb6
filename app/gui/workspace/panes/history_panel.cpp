#include "gui/workspace/panes/history_panel.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/page_stack.h"
#include "gui/kit/widgets/tab_strip.h"

#include <QHBoxLayout>
#include <QMouseEvent>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

HistoryPanel::HistoryPanel(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("historyPanel"));
    setAccessibleName(tr("What has happened"));
    m_column = new QVBoxLayout(this);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    m_header = new QWidget(this);
    m_headerRow = new QHBoxLayout(m_header);
    m_headerRow->setContentsMargins(16, 4, 12, 4);
    m_headerRow->setSpacing(10);
    m_tabs = new TabStrip(m_header);
    m_collapseButton = new QToolButton(m_header);
    m_collapseButton->setObjectName(QStringLiteral("foldHistory"));
    m_collapseButton->setProperty("kind", "icon");
    m_collapseButton->setFocusPolicy(Qt::StrongFocus);
    m_headerRow->addWidget(m_tabs, 1);
    m_headerRow->addWidget(m_collapseButton);
    m_column->addWidget(m_header);
    m_stack = new PageStack(this);
    m_column->addWidget(m_stack, 1);

    connect(m_collapseButton, &QToolButton::clicked, this, [this] { setCollapsed(!m_isCollapsed); });
    connect(m_tabs, &TabStrip::currentChanged, this, &HistoryPanel::showCurrentPage);
    connect(m_tabs, &TabStrip::clicked, this, [this] {
        m_wasExpandedByClick = m_isCollapsed;
        setCollapsed(false);
    });
    connect(m_tabs, &TabStrip::doubleClicked, this, [this] {
        if (!m_wasExpandedByClick)
            setCollapsed(true);
    });
    connect(&Theme::instance(), &Theme::changed, this, &HistoryPanel::applyTheme);
    applyTheme();
}

void HistoryPanel::setTimeLine(QWidget* timeLine)
{
    delete m_timeLine;
    m_timeLine = timeLine;
    m_column->insertWidget(0, timeLine);
    updateGeometry();
}

void HistoryPanel::addPage(const QString& id, const QString& title, QWidget* page, QWidget* tools)
{
    m_pages.append({id, title, page, tools});
    m_stack->addWidget(page);
    if (tools)
        m_headerRow->insertWidget(m_headerRow->indexOf(m_collapseButton), tools, 1);
    QList<TabStrip::Tab> tabs;
    for (const auto& entry : m_pages)
        tabs.append({entry.id, entry.title});
    m_tabs->setTabs(tabs);
    showCurrentPage();
    Q_EMIT titlesChanged();
}

void HistoryPanel::setPageTitle(const QString& id, const QString& title)
{
    for (auto& page : m_pages)
        if (page.id == id)
            page.title = title;
    m_tabs->setTitle(id, title);
    Q_EMIT titlesChanged();
}

void HistoryPanel::showPage(const QString& id)
{
    m_tabs->setCurrent(id);
    setCollapsed(false);
}

QString HistoryPanel::currentPage() const { return m_tabs->current(); }

void HistoryPanel::showCurrentPage()
{
    const bool isOpen = m_displayMode == DisplayMode::SinglePage || !m_isCollapsed;
    for (const auto& entry : m_pages) {
        const bool isShown = entry.id == m_tabs->current();
        if (isShown)
            m_stack->setCurrentWidget(entry.page);
        if (entry.tools)
            entry.tools->setVisible(isShown && isOpen);
    }
}

void HistoryPanel::setCollapsed(bool collapsed)
{
    if (collapsed == m_isCollapsed)
        return;
    m_isCollapsed = collapsed;
    updateLayout();
    applyTheme();
    Q_EMIT collapsedChanged(collapsed);
}

void HistoryPanel::setDisplayMode(DisplayMode mode)
{
    if (mode == m_displayMode)
        return;
    m_displayMode = mode;
    updateLayout();
}

void HistoryPanel::updateLayout()
{
    const bool hasPage =
        m_displayMode == DisplayMode::SinglePage || (m_displayMode == DisplayMode::Full && !m_isCollapsed);
    m_header->setVisible(m_displayMode != DisplayMode::TimeLineOnly);
    m_tabs->setVisible(m_displayMode == DisplayMode::Full);
    m_collapseButton->setVisible(m_displayMode == DisplayMode::Full);
    m_stack->setVisible(hasPage);
    // The timeline is normally at the top, where it separates this panel from the panes above. In SinglePage mode it is
    // at the bottom, as on the window's other tabs.
    if (const int index = m_displayMode == DisplayMode::SinglePage ? m_column->count() - 1 : 0;
        m_timeLine && m_column->indexOf(m_timeLine) != index) {
        m_column->removeWidget(m_timeLine);
        m_column->insertWidget(index, m_timeLine);
    }
    // Without a page, fix the height to that of the timeline and the tabs, regardless of the splitter.
    setSizePolicy(QSizePolicy::Preferred, hasPage ? QSizePolicy::Preferred : QSizePolicy::Fixed);
    showCurrentPage();
}

void HistoryPanel::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (m_displayMode == DisplayMode::Full && m_header->geometry().contains(event->position().toPoint()))
        setCollapsed(!m_isCollapsed);
}

void HistoryPanel::applyTheme()
{
    const auto name = m_isCollapsed ? tr("Show the page below the tabs") : tr("Hide the page below the tabs");
    m_collapseButton->setAccessibleName(name);
    m_collapseButton->setToolTip(tr("%1 (double-click the tabs)").arg(name));
    m_collapseButton->setIcon(symbolIcon(m_isCollapsed ? Symbol::Up : Symbol::Down, Theme::instance().colors().muted));
}

} // namespace halab::app
