#include "gui/shell/pane_keys.h"

#include "gui/kit/widgets/focus_order.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/workspace/panes/edge_tab.h"
#include "gui/workspace/panes/history_panel.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"

#include <QScrollArea>
#include <QStackedWidget>

#include <utility>

namespace halab::app {

PaneKeys::PaneKeys(RunPanes& run, QWidget& head, QStackedWidget& left)
    : m_run(run)
    , m_head(head)
    , m_left(left)
{
}

/// The order is header, guide, topology view, inspector, history.
void PaneKeys::order() const
{
    QWidget* last = nullptr;
    QWidget* tabs = m_run.panes()->tabs();
    QWidget* guide = &m_left;
    if (m_run.panes()->fold() == LabPanes::Fold::Everything)
        std::swap(tabs, guide); // when fully collapsed, the guide is one of the tabs
    for (QWidget* pane : std::initializer_list<QWidget*>{&m_head, guide, tabs, m_run.canvas()->parentWidget(),
             m_run.panes()->edge(), m_run.right(), m_run.panes()->story(), m_run.history()}) {
        for (auto* widget : focusOrder(pane)) {
            if (last)
                QWidget::setTabOrder(last, widget);
            last = widget;
        }
    }
}

bool PaneKeys::enter(QWidget* pane) const
{
    if (auto* guide = qobject_cast<GuidePanel*>(m_left.currentWidget());
        pane == &m_left && guide && guide->focusCurrent())
        return true;
    if (pane == m_run.canvas()->parentWidget() && m_run.hasPicture()) {
        m_run.canvas()->currentWidget()->setFocus(Qt::TabFocusReason);
        return true;
    }
    for (auto* child : focusOrder(pane)) {
        if (child->isVisible() && child->isEnabled() && !qobject_cast<QScrollArea*>(child)) {
            child->setFocus(Qt::TabFocusReason);
            return true;
        }
    }
    return false;
}

void PaneKeys::cycle(int by) const
{
    const auto panes = m_run.panes()->stops();
    const auto* focus = m_head.parentWidget()->focusWidget();
    int current = 0;
    for (int i = 0; i < int(panes.size()); ++i)
        if (focus && (panes[i] == focus || panes[i]->isAncestorOf(focus)))
            current = i;
    const int count = int(panes.size());
    for (int tried = 1; tried <= count; ++tried)
        if (enter(panes[((current + by * tried) % count + count) % count]))
            return;
}

} // namespace halab::app
