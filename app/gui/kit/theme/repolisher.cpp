#include "gui/kit/theme/repolisher.h"

#include <QApplication>
#include <QEvent>
#include <QStyle>
#include <QWidget>

#include <utility>

namespace halab::app {

namespace {

constexpr char staleColorsProperty[] = "hasOldColors"; ///< set on widgets that were hidden when the palette changed

} // namespace

void Repolisher::repolishAll()
{
    if (!std::exchange(m_isEventFilterInstalled, true))
        qApp->installEventFilter(this);
    for (auto* widget : QApplication::allWidgets()) {
        if (widget->isVisible())
            repolish(*widget);
        else
            widget->setProperty(staleColorsProperty, true);
    }
}

/// Discards the style sheet rules that the style has cached for the widget.
void Repolisher::repolish(QWidget& widget)
{
    auto* style = widget.style();
    style->unpolish(&widget);
    style->polish(&widget);
    widget.update();
}

bool Repolisher::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Show && watched->property(staleColorsProperty).toBool()) {
        watched->setProperty(staleColorsProperty, false);
        repolish(*static_cast<QWidget*>(watched));
    }
    return false;
}

} // namespace halab::app
