#pragma once

#include <QLineEdit>

namespace halab::app {

/// A field for a search, with its sign and its key. Escape, or a click on the cross, empties it.
class SearchField : public QLineEdit {
    Q_OBJECT

public:
    explicit SearchField(const QString& name, QWidget* parent = nullptr);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Enter or Down: on to what was found.
    void resultsWanted();

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    void dress();
    QRect cross() const; ///< nothing while the field is empty
    QRect key() const; ///< where the key is named, while there is nothing else to say
};

} // namespace halab::app
