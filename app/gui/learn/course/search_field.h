#pragma once

#include <QLineEdit>

namespace halab::app {

/// A search box with a magnifier icon and a shortcut hint. Escape or the clear button empties it.
class SearchField : public QLineEdit {
    Q_OBJECT

public:
    explicit SearchField(const QString& name, QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    /// Returns true if the shortcut hint is painted. A window of a phone's size omits it, because a phone has no keys.
    bool showsShortcut() const;

Q_SIGNALS:
    /// Emitted on Enter or Down, to move the focus to the results.
    void focusResultsRequested();

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void applyTheme();
    /// Returns the area of the clear button, or a null rectangle while the field is empty.
    QRect clearButtonRect() const;
    /// Returns the rectangle of the shortcut hint, which is painted only while the field is empty.
    QRect hintRect() const;
};

} // namespace halab::app
