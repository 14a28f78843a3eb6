#include "gui/kit/widgets/tab_ends.h"

#include <QWidget>

namespace halab::app {

namespace tab_ends_detail {

/// Returns the tab stop after `from` in the given direction, or nullptr if the chain would wrap around.
QWidget* stopAfter(QWidget& window, QWidget& from, bool isForward)
{
    const auto step = isForward ? &QWidget::nextInFocusChain : &QWidget::previousInFocusChain;
    for (auto* widget = (from.*step)(); widget != &window && widget != &from; widget = (widget->*step)())
        if ((widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy() && widget->window() == &window &&
            widget->isVisible() && widget->isEnabled())
            return widget;
    return nullptr;
}

} // namespace tab_ends_detail

bool isAtTabEnd(QWidget& window, bool isForward)
{
    auto* focus = window.focusWidget();
    return tab_ends_detail::stopAfter(window, focus ? *focus : window, isForward) == nullptr;
}

void enterByTab(QWidget& window, bool isForward)
{
    if (auto* stop = tab_ends_detail::stopAfter(window, window, isForward))
        stop->setFocus(isForward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
}

} // namespace halab::app
