#include "gui/kit/widgets/focus_order.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QComboBox>
#include <QLayout>
#include <QPlainTextEdit>
#include <QSet>

namespace halab::app {

namespace {

class Collector {
public:
    void add(QWidget* widget)
    {
        if (!widget || widget->isWindow() || m_seen.contains(widget))
            return;
        m_seen.insert(widget);
        if ((widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy())
            m_found.append(widget);
        if (isOneControl(widget))
            return;
        if (auto* layout = widget->layout())
            add(*layout);
        for (auto* child :
            widget->children()) // children outside any layout, such as scroll area contents and splitter panes
            if (child->isWidgetType())
                add(static_cast<QWidget*>(child));
    }

    const QList<QWidget*>& found() const { return m_found; }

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
    static bool isOneControl(const QWidget* widget)
    {
        return qobject_cast<const QAbstractSpinBox*>(widget) || qobject_cast<const QComboBox*>(widget) ||
            qobject_cast<const QAbstractItemView*>(widget) || qobject_cast<const QPlainTextEdit*>(widget);
    }

    QList<QWidget*> m_found;
    QSet<QWidget*> m_seen;
};

} // namespace

QList<QWidget*> focusOrder(QWidget* pane)
{
    Collector collector;
    collector.add(pane);
    return collector.found();
}

} // namespace halab::app
