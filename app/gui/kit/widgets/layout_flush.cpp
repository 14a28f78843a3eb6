#include "gui/kit/widgets/layout_flush.h"

#include <QCoreApplication>
#include <QEvent>

namespace halab::app {

void flushLayoutRequests()
{
    constexpr int levelsMax = 16; // layout nesting depth; an idle pass is cheap
    for (int level = 0; level < levelsMax; ++level)
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

} // namespace halab::app
