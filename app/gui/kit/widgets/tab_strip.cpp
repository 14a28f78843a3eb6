#include "gui/kit/widgets/tab_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QSet>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

TabStrip::TabStrip(QWidget* parent, Look look)
    : QWidget(parent)
    , m_look(look)
{
    const bool framed = look == Look::Segments;
    const int edge = framed ? 2 : 0;
    m_row = new QHBoxLayout(this);
    m_row->setContentsMargins(edge, edge, edge, edge);
    m_row->setSpacing(framed ? 3 : 0);
    if (framed) {
        setAttribute(Qt::WA_StyledBackground);
        setProperty("kind", "segments");
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }
    m_menu = new QMenu(this);
    m_more = new QToolButton(this);
    m_more->setVisible(!framed);
    m_more->setText(tr("More ▾"));
    m_more->setAccessibleName(tr("More pages"));
    m_more->setObjectName(QStringLiteral("moreTabs"));
    m_more->setProperty("kind", framed ? "segment" : "tab");
    m_more->setFocusPolicy(Qt::NoFocus); // the arrow keys reach all tabs
    attachPopupMenu(*m_more, m_menu);
    m_row->addWidget(m_more);
    if (!framed)
        m_row->addStretch(1);
}

QSize TabStrip::minimumSizeHint() const
{
    if (m_look == Look::Segments)
        return QWidget::minimumSizeHint();
    return {10 * Theme::letter(), m_more->sizeHint().height()};
}

void TabStrip::setTabs(const QList<Tab>& tabs)
{
    if (tabs == m_tabs)
        return;
    qDeleteAll(m_buttons);
    m_buttons.clear();
    m_tabs = tabs;
    for (const auto& tab : tabs) {
        auto* button = new QToolButton(this);
        button->setText(tab.title);
        button->setObjectName(QStringLiteral("tab:") + tab.id);
        button->setAccessibleName(tab.title);
        button->setToolTip(tab.about);
        button->setCheckable(true);
        button->setProperty("kind", m_look == Look::Segments ? "segment" : "tab");
        button->installEventFilter(this);
        connect(button, &QToolButton::clicked, this, [this, id = tab.id] {
            setCurrent(id);
            Q_EMIT clicked(id);
        });
        m_row->insertWidget(m_buttons.size(), button);
        m_buttons << button;
    }
    const QString kept = m_current;
    m_current.clear();
    const bool stays = std::any_of(tabs.begin(), tabs.end(), [&](const Tab& tab) { return tab.id == kept; });
    setCurrent(stays ? kept : tabs.isEmpty() ? QString() : tabs.front().id);
    fit();
}

void TabStrip::updateTabs(const QList<Tab>& tabs)
{
    if (!std::ranges::equal(tabs, m_tabs, {}, &Tab::id, &Tab::id))
        return setTabs(tabs);
    for (const auto& tab : tabs)
        setTitle(tab.id, tab.title);
}

void TabStrip::setTitle(const QString& id, const QString& title)
{
    for (int i = 0; i < m_tabs.size(); ++i) {
        if (m_tabs[i].id != id || m_buttons[i]->text() == title)
            continue;
        m_buttons[i]->setText(title);
        m_buttons[i]->setAccessibleName(title);
        fit();
    }
}

QToolButton* TabStrip::button(const QString& id) const
{
    for (int i = 0; i < m_tabs.size(); ++i)
        if (m_tabs[i].id == id)
            return m_buttons[i];
    return nullptr;
}

void TabStrip::setCurrent(const QString& id)
{
    const bool changed = id != m_current;
    m_current = id;
    for (int i = 0; i < m_tabs.size(); ++i) {
        m_buttons[i]->setChecked(m_tabs[i].id == id);
        // All tabs are one stop for the keyboard: arrow keys lead on from there.
        m_buttons[i]->setFocusPolicy(m_tabs[i].id == id ? Qt::StrongFocus : Qt::ClickFocus);
    }
    if (!changed)
        return;
    fit();
    Q_EMIT currentChanged(id);
}

void TabStrip::setWanted(const QString& id)
{
    if (std::exchange(m_wanted, id) != id)
        fit();
}

void TabStrip::setRoom(int width)
{
    if (std::max(0, width) == maximumWidth())
        return;
    setMaximumWidth(std::max(0, width));
    fit();
}

void TabStrip::resizeEvent(QResizeEvent*) { fit(); }

/// Showing a button can resize the strip. Hiding that button again from within show() would corrupt its state.
void TabStrip::fit()
{
    if (std::exchange(m_isFitting, true))
        return;
    const int widthBefore = width();
    showTabsThatFit();
    if (width() != widthBefore)
        showTabsThatFit();
    m_isFitting = false;
}

void TabStrip::showTabsThatFit()
{
    const int whole = m_look == Look::Segments ? maximumWidth() - 2 * m_row->contentsMargins().left() : width();
    const int spacing = m_row->spacing();
    int all = 0;
    for (auto* button : m_buttons)
        all += button->sizeHint().width() + spacing;
    const bool everything = all - spacing <= whole;
    int room = whole - (everything ? 0 : m_more->sizeHint().width() + spacing);
    // The current tab is always in sight, then the wanted one; the others come in order while there is room.
    QSet<QString> sure;
    for (const auto& id : {m_current, m_wanted})
        if (auto* one = button(id); one && !sure.contains(id)) {
            const int its = one->sizeHint().width() + spacing;
            if (id != m_current && its > room)
                continue;
            sure.insert(id);
            room -= its;
        }
    m_menu->clear();
    for (int i = 0; i < m_buttons.size(); ++i) {
        auto* button = m_buttons[i];
        const int wanted = button->sizeHint().width() + spacing;
        const bool isSure = sure.contains(m_tabs[i].id);
        const bool fits = isSure || everything || room >= wanted;
        if (!isSure)
            room = fits ? room - wanted : 0;
        button->setVisible(fits);
        if (!fits) {
            auto* action = m_menu->addAction(button->text());
            connect(action, &QAction::triggered, this, [this, id = m_tabs[i].id] { setCurrent(id); });
        }
    }
    m_more->setVisible(!everything);
}

void TabStrip::step(int by)
{
    for (int i = 0; i < m_tabs.size(); ++i) {
        if (m_tabs[i].id != m_current)
            continue;
        const auto next = (i + by + m_tabs.size()) % m_tabs.size();
        setCurrent(m_tabs[next].id);
        m_buttons[next]->setFocus(Qt::TabFocusReason);
        return;
    }
}

bool TabStrip::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::KeyPress) {
        const auto key = static_cast<QKeyEvent*>(event)->key();
        if (key == Qt::Key_Left || key == Qt::Key_Right) {
            step(key == Qt::Key_Left ? -1 : 1);
            return true;
        }
    }
    if (event->type() == QEvent::MouseButtonDblClick) { // swallowed: its release would be one more click
        Q_EMIT doubleClicked(m_current);
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace halab::app
