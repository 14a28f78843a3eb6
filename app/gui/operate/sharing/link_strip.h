#pragma once

#include "gui/kit/widgets/notice_strip.h"

namespace halab::app {

/// The link status bar at the top of the window. It shows the progress while a link opens. Afterwards, it notes that
/// the content came from a link.
class LinkStrip : public NoticeStrip {
    Q_OBJECT

public:
    explicit LinkStrip(QWidget* parent);

    void showProgress(int percent);
    /// Shows the "Opened from a link" note, with `details` that the user can dismiss. `isWarning` means that the run
    /// differs from what the link's author saw.
    void showOpened(const QString& details, bool isWarning);

Q_SIGNALS:
    void canceled();
    void dismissed();

private:
    QPushButton* m_cancelButton;
    QPushButton* m_dismissButton;
};

} // namespace halab::app
