#pragma once

#include "gui/inspector/configuration/findings.h"

#include <QFrame>

class QBoxLayout;
class QLabel;
class QPushButton;

namespace halab::app {

class WrapLabel;

/// Shows a finding below its line in the editor: the message and, if available, a button that applies the fix.
class LineNote : public QFrame {
    Q_OBJECT

public:
    explicit LineNote(QWidget* parent);

    void showFinding(const EditorFinding& finding);
    /// Lays out the note for `width` and returns the height it needs. In a narrow note, the button goes below the text.
    int layoutForWidth(int width);

Q_SIGNALS:
    void fixRequested();

private:
    QBoxLayout* m_layout = nullptr;
    QLabel* m_icon = nullptr;
    WrapLabel* m_text = nullptr;
    QPushButton* m_fixButton = nullptr;
    bool m_hasFix = false;
};

} // namespace halab::app
