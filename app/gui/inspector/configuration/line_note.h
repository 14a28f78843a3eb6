#pragma once

#include "gui/inspector/configuration/findings.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// What is said to a line, below it: a message, and a button that says what it would write.
class LineNote : public QFrame {
    Q_OBJECT

public:
    explicit LineNote(QWidget* parent);

    void show(const Finding& finding);
    /// The height that it needs; in a narrow pane its button goes below the text.
    int arrange(int width);
    QPushButton* fix() const { return m_fix; }

Q_SIGNALS:
    void fixWanted();

private:
    QBoxLayout* m_row = nullptr;
    QLabel* m_icon = nullptr;
    WrapLabel* m_text = nullptr;
    QPushButton* m_fix = nullptr;
    bool m_hasFix = false;
};

} // namespace halab::app
