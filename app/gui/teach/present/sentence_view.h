#pragma once

#include <QFont>
#include <QRectF>
#include <QString>
#include <QWidget>

namespace halab::app {

/// One sentence as large as its room allows, and what else there is to say in smaller letters.
/// Who hears the window gets it from the notes.
class SentenceView : public QWidget {
    Q_OBJECT

public:
    explicit SentenceView(QWidget* parent = nullptr);
    void setTexts(const QString& sentence, const QString& more);
    /// Pixels of the largest letters.
    void setLetters(int pixels);

    struct Layout {
        QFont large, small;
        QString more; ///< as much of it as has room
        QRectF sentenceBox = {}, moreBox = {};
    };
    Layout layout() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_sentence, m_more;
    int m_pixels = 40;
};

} // namespace halab::app
