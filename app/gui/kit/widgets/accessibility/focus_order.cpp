#include "gui/kit/widgets/accessibility/focus_order.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QLayout>
#include <QPlainTextEdit>
#include <QSet>

namespace halab::app {

namespace {

class TabStopCollector {
public:
    void add(QWidget* widget)
    {
        if (!widget || widget->isWindow() || m_visited.contains(widget))
            return;
        m_visited.insert(widget);
        if ((widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy())
            m_tabStops.append(widget);
        if (isSingleTabStop(widget))
            return;
        if (auto* layout = widget->layout())
            add(*layout);
        for (auto* child :
            widget->children()) // children outside any layout, such as scroll area contents and splitter panes
            if (child->isWidgetType())
                add(static_cast<QWidget*>(child));
    }

    const QList<QWidget*>& tabStops() const { return m_tabStops; }

private:
    void add(const QLayout& layout)
    {
        for (int i = 0; i < layout.count(); ++i) {
            auto* item = layout.itemAt(i);
            if (item->widget())
                add(item->widget());
            else if (item->layout())
                add(*item->layout());
        }
    }

    /// Returns true for composite controls, whose child widgets are not separate tab stops.
    static bool isSingleTabStop(const QWidget* widget)
    {
        return qobject_cast<const QAbstractSpinBox*>(widget) || qobject_cast<const QComboBox*>(widget) ||
            qobject_cast<const QAbstractItemView*>(widget) || qobject_cast<const QPlainTextEdit*>(widget);
    }

    QList<QWidget*> m_tabStops;
    QSet<QWidget*> m_visited;
};

} // namespace

QList<QWidget*> focusOrder(QWidget* pane)
{
    TabStopCollector collector;
    collector.add(pane);
    return collector.tabStops();
}

} // namespace halab::app
