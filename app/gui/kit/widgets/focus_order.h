#pragma once

#include <QList>

class QWidget;

namespace halab::app {

/// What Tab can reach within `pane`, in the order in which it stands there. Qt's own order is that of making, in which
/// what came later comes last.
QList<QWidget*> focusOrder(QWidget* pane);

} // namespace halab::app
