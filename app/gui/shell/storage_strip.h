#pragma once

#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/notice_strip.h"

namespace halab::app {

/// A warning bar at the top of the window, shown after the browser has failed to store data. It never takes the focus.
class StorageStrip : public NoticeStrip {
    Q_OBJECT

public:
    explicit StorageStrip(QWidget* parent);

    void showWarning(BrowserStorageError error);

Q_SIGNALS:
    void saveProgressRequested();
};

} // namespace halab::app
