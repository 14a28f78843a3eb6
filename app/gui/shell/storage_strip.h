#pragma once

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/strip.h"

namespace halab::app {

/// A warning bar at the top of the window, shown after the browser has failed to store data. It never takes the focus.
class StorageStrip : public Strip {
    Q_OBJECT

public:
    explicit StorageStrip(QWidget* parent);

    void tell(StorageTrouble trouble);

Q_SIGNALS:
    void saveWanted();
};

} // namespace halab::app
