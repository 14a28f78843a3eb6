#include "gui/kit/widgets/accessibility/tab_chain.h"

#include <QWidget>

namespace halab::app {

namespace {

/// Returns the tab stop after `from` in the given direction, or nullptr if the chain would wrap around.
QWidget* nextTabStop(QWidget& window, QWidget& from, bool isForward)
{
    const auto step = isForward ? &QWidget::nextInFocusChain : &QWidget::previousInFocusChain;
    for (auto* widget = (from.*step)(); widget != &window && widget != &from; widget = (widget->*step)())
        if ((widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy() && widget->window() == &window &&
            widget->isVisible() && widget->isEnabled())
            return widget;
    return nullptr;
}

} // namespace

bool isAtEndOfTabChain(QWidget& window, bool isForward)
{
    auto* focus = window.focusWidget();
    return nextTabStop(window, focus ? *focus : window, isForward) == nullptr;
}

void enterTabChain(QWidget& window, bool isForward)
{
    if (auto* stop = nextTabStop(window, window, isForward))
        stop->setFocus(isForward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
}

} // namespace halab::app
