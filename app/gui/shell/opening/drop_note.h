#pragma once

#include <QLabel>

namespace halab::app {

/// An overlay in the middle of the window that explains, during a drag, what dropping the files will do.
class DropNote : public QLabel {
    Q_OBJECT

public:
    explicit DropNote(QWidget* window);
    /// Shows `text`, or hides the overlay if it is empty.
    void showText(const QString& text);
};

} // namespace halab::app
