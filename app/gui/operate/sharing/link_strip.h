#pragma once

#include "gui/kit/widgets/strip.h"

namespace halab::app {

/// Above the pages: how far a link has been opened, and then that what is shown came from one.
class LinkStrip : public Strip {
    Q_OBJECT

public:
    explicit LinkStrip(QWidget* parent);

    void showProgress(int percent);
    /// `details` can be dismissed; `isWarning`: they say that something is not as the link's maker had it.
    void showOpened(const QString& details, bool isWarning);

Q_SIGNALS:
    void canceled();
    void dismissed();

private:
    QPushButton* m_cancel;
    QPushButton* m_dismiss;
};

} // namespace halab::app
