#include "gui/shell/pane_navigator.h"

#include "gui/kit/widgets/accessibility/focus_order.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"

#include <QScrollArea>
#include <QStackedWidget>

#include <utility>

namespace halab::app {

PaneNavigator::PaneNavigator(RunPanes& run, QWidget& header, QStackedWidget& left)
    : m_run(run)
    , m_header(header)
    , m_left(left)
{
}

/// Sets the tab order: header, guide, topology view, node actions, bottom pane.
void PaneNavigator::updateTabOrder() const
{
    QWidget* last = nullptr;
    QWidget* tabs = m_run.panes()->tabs();
    QWidget* guide = &m_left;
    if (m_run.panes()->collapseLevel() == LabPanes::CollapseLevel::Everything)
        std::swap(tabs, guide); // when fully collapsed, the guide is one of the tabs
    for (QWidget* pane :
        std::initializer_list<QWidget*>{&m_header, guide, tabs, m_run.canvas()->parentWidget(), m_run.bottomPane()}) {
        for (auto* widget : focusOrder(pane)) {
            if (last)
                QWidget::setTabOrder(last, widget);
            last = widget;
        }
    }
}

bool PaneNavigator::focusPane(QWidget* pane) const
{
    if (auto* guide = qobject_cast<GuidePanel*>(m_left.currentWidget());
        pane == &m_left && guide && guide->focusCurrent())
        return true;
    if (pane == m_run.canvas()->parentWidget() && m_run.showsTopologyOrTable()) {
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

void PaneNavigator::cycle(int direction) const
{
    const auto panes = m_run.panes()->focusStops();
    const auto* focus = m_header.parentWidget()->focusWidget();
    int current = 0;
    for (int i = 0; i < int(panes.size()); ++i)
        if (focus && (panes[i] == focus || panes[i]->isAncestorOf(focus)))
            current = i;
    const int count = int(panes.size());
    for (int tried = 1; tried <= count; ++tried)
        if (focusPane(panes[((current + direction * tried) % count + count) % count]))
            return;
}

} // namespace halab::app
