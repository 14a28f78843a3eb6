#pragma once

#include <QList>

class QWidget;

namespace halab::app {

/// Returns the tab stops inside `pane` in layout order. Qt's default tab order is the creation order, which puts
/// widgets that were added later at the end.
QList<QWidget*> focusOrder(QWidget* pane);

} // namespace halab::app
