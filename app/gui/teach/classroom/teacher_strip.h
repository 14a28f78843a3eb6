#pragma once

#include "gui/kit/widgets/notice_strip.h"

namespace halab::app {

struct InterruptedClass;

/// A bar at the top of the window from which the teacher returns to an open or interrupted class.
class TeacherStrip : public NoticeStrip {
    Q_OBJECT

public:
    explicit TeacherStrip(QWidget* parent = nullptr);

    void showOpen(const QString& status);
    void showInterrupted(const InterruptedClass& interrupted);

Q_SIGNALS:
    void showClassRequested();
    void discardRequested(); ///< The teacher wants to discard the interrupted class.

private:
    QPushButton* m_back;
    QPushButton* m_discard;
};

} // namespace halab::app
