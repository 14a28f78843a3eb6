#pragma once

#include "classroom/kept_class.h"
#include "gui/kit/widgets/strip.h"

namespace halab::app {

/// At the window's upper edge: the teacher's way back to a class that is open, or that was interrupted.
class DeskStrip : public Strip {
    Q_OBJECT

public:
    explicit DeskStrip(QWidget* parent = nullptr);

    void showOpen(const QString& status);
    void showInterrupted(const classroom::KeptClass& kept);

Q_SIGNALS:
    void classWanted();
    void discardWanted(); ///< the interrupted one

private:
    QPushButton* m_back;
    QPushButton* m_discard;
};

} // namespace halab::app
