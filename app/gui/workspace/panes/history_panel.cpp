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
    m_head = new QWidget(this);
    m_headRow = new QHBoxLayout(m_head);
    m_headRow->setContentsMargins(16, 4, 12, 4);
    m_headRow->setSpacing(10);
    m_tabs = new TabStrip(m_head);
    m_fold = new QToolButton(m_head);
    m_fold->setObjectName(QStringLiteral("foldHistory"));
    m_fold->setProperty("kind", "icon");
    m_fold->setFocusPolicy(Qt::StrongFocus);
    m_headRow->addWidget(m_tabs, 1);
    m_headRow->addWidget(m_fold);
    m_column->addWidget(m_head);
    m_stack = new PageStack(this);
    m_column->addWidget(m_stack, 1);

    connect(m_fold, &QToolButton::clicked, this, [this] { setFolded(!m_isFolded); });
    connect(m_tabs, &TabStrip::currentChanged, this, &HistoryPanel::showCurrent);
    connect(m_tabs, &TabStrip::clicked, this, [this] {
        m_unfoldedByClick = m_isFolded;
        setFolded(false);
    });
    connect(m_tabs, &TabStrip::doubleClicked, this, [this] {
        if (!m_unfoldedByClick)
            setFolded(true);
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
        m_headRow->insertWidget(m_headRow->indexOf(m_fold), tools, 1);
    QList<TabStrip::Tab> tabs;
    for (const auto& one : m_pages)
        tabs.append({one.id, one.title});
    m_tabs->setTabs(tabs);
    showCurrent();
    Q_EMIT titlesChanged();
}

void HistoryPanel::setTitle(const QString& id, const QString& title)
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
    setFolded(false);
}

QString HistoryPanel::currentPage() const { return m_tabs->current(); }

void HistoryPanel::showCurrent()
{
    const bool isOpen = m_look == Look::Page || !m_isFolded;
    for (const auto& one : m_pages) {
        const bool isShown = one.id == m_tabs->current();
        if (isShown)
            m_stack->setCurrentWidget(one.page);
        if (one.tools)
            one.tools->setVisible(isShown && isOpen);
    }
}

void HistoryPanel::setFolded(bool folded)
{
    if (folded == m_isFolded)
        return;
    m_isFolded = folded;
    arrange();
    applyTheme();
    Q_EMIT foldedChanged(folded);
}

void HistoryPanel::setLook(Look look)
{
    if (look == m_look)
        return;
    m_look = look;
    arrange();
}

void HistoryPanel::arrange()
{
    const bool hasPage = m_look == Look::Page || (m_look == Look::Panel && !m_isFolded);
    m_head->setVisible(m_look != Look::TimeLine);
    m_tabs->setVisible(m_look == Look::Panel);
    m_fold->setVisible(m_look == Look::Panel);
    m_stack->setVisible(hasPage);
    // Between other panes, the timeline separates them. With a single page it stays at the bottom, as on the window's
    // other tabs.
    if (const int place = m_look == Look::Page ? m_column->count() - 1 : 0;
        m_timeLine && m_column->indexOf(m_timeLine) != place) {
        m_column->removeWidget(m_timeLine);
        m_column->insertWidget(place, m_timeLine);
    }
    // Without a page, fix the height to that of the timeline and the tabs, regardless of the splitter.
    setSizePolicy(QSizePolicy::Preferred, hasPage ? QSizePolicy::Preferred : QSizePolicy::Fixed);
    showCurrent();
}

void HistoryPanel::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (m_look == Look::Panel && m_head->geometry().contains(event->position().toPoint()))
        setFolded(!m_isFolded);
}

void HistoryPanel::applyTheme()
{
    const auto name = m_isFolded ? tr("Show the page below the tabs") : tr("Hide the page below the tabs");
    m_fold->setAccessibleName(name);
    m_fold->setToolTip(tr("%1 (double-click the tabs)").arg(name));
    m_fold->setIcon(symbolIcon(m_isFolded ? Symbol::Up : Symbol::Down, Theme::instance().colors().muted));
}

} // namespace halab::app
