#pragma once

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/strip.h"

namespace halab::app {

/// At the window's upper edge, once a browser has refused to keep something. It never takes the keyboard.
class StorageStrip : public Strip {
    Q_OBJECT

public:
    explicit StorageStrip(QWidget* parent);

    void tell(StorageTrouble trouble);

Q_SIGNALS:
    void saveWanted();
};

} // namespace halab::app
