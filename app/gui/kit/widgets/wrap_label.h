#pragma once

#include <QLabel>
#include <QResizeEvent>

namespace halab::app {

/// A label of many lines that is always as high as its text needs at the width it was given.
/// (A plain QLabel in nested layouts is given the height of another width, and is cut.)
///
/// A number and its unit stay in one line, and so do a flag and its hyphens.
class WrapLabel : public QLabel {
    Q_OBJECT

public:
    explicit WrapLabel(QWidget* parent = nullptr);

    void setText(const QString& text);
    QString text() const; ///< as it was set

    /// It knows its width by itself. A scroll area gives a page with a height by width what it would like, not what it needs.
    bool hasHeightForWidth() const override { return false; }

    /// Keeps at least this height. Unlike setMinimumHeight(), it lets no layout squeeze a longer text.
    void reserveHeight(int height)
    {
        m_reservedHeight = height;
        updateGeometry();
    }
    int heightForWidth(int width) const override { return qMax(m_reservedHeight, QLabel::heightForWidth(width)); }

    QSize sizeHint() const override { return {QLabel::sizeHint().width(), heightForWidth(width())}; }
    QSize minimumSizeHint() const override { return {24, heightForWidth(width())}; }

protected:
    void resizeEvent(QResizeEvent* event) override
    {
        QLabel::resizeEvent(event);
        if (event->oldSize().width() != width() || height() != heightForWidth(width()))
            updateGeometry();
    }

private:
    int m_reservedHeight = -1;
};

} // namespace halab::app
