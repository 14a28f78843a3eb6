#pragma once

#include <QLabel>

namespace halab::app {

/// Over the middle of the window while files are dragged: what dropping them does.
class DropNote : public QLabel {
    Q_OBJECT

public:
    explicit DropNote(QWidget* window);
    /// Empty: nothing is dragged.
    void show(const QString& what);
};

} // namespace halab::app
