#include "theme/dresser.h"

#include <QApplication>
#include <QEvent>
#include <QStyle>
#include <QWidget>

#include <utility>

namespace halab::app {

void Dresser::dressAll()
{
    if (!std::exchange(m_isWatching, true))
        qApp->installEventFilter(this);
    m_waiting.clear();
    for (auto* widget : QApplication::allWidgets()) {
        if (widget->isVisible())
            dress(*widget);
        else
            m_waiting.insert(widget);
    }
}

/// The style keeps what the sheet says of a widget until it is polished.
void Dresser::dress(QWidget& widget)
{
    auto* style = widget.style();
    style->unpolish(&widget);
    style->polish(&widget);
    widget.update();
}

bool Dresser::eventFilter(QObject* watched, QEvent* event)
{
    // Where a widget was that has gone, something else may stand now: a part of a chart, for example.
    if (event->type() == QEvent::Show && m_waiting.remove(watched) && watched->isWidgetType())
        dress(*static_cast<QWidget*>(watched));
    return false;
}

} // namespace halab::app
