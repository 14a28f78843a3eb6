#pragma once

#include "classroom/kept_class.h"

#include <QFrame>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// At the window's upper edge: the teacher's way back to a class that is open, or that was interrupted.
class DeskStrip : public QFrame {
    Q_OBJECT

public:
    explicit DeskStrip(QWidget* parent = nullptr);

    void showOpen(const QString& status);
    void showInterrupted(const classroom::KeptClass& kept);

Q_SIGNALS:
    void classWanted();
    void discardWanted(); ///< the interrupted one

private:
    WrapLabel* m_text;
    QPushButton* m_back;
    QPushButton* m_discard;
};

} // namespace halab::app
