#pragma once

#include <QFont>
#include <QRectF>
#include <QString>
#include <QWidget>

namespace halab::app {

/// Shows one sentence on the projector, as large as fits, with further details in a smaller font. Screen reader users
/// get the same text from the notes window.
class SentenceView : public QWidget {
    Q_OBJECT

public:
    explicit SentenceView(QWidget* parent = nullptr);
    void setTexts(const QString& sentence, const QString& details);
    /// Sets the maximum pixel size of the main sentence.
    void setFontPixelSize(int pixels);

    struct Layout {
        QFont sentenceFont, detailsFont;
        QString details; ///< The details, shortened to as many whole sentences as fit.
        QRectF sentenceBox = {}, detailsBox = {};
    };
    Layout layout() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_sentence, m_details;
    int m_fontPixelSize = 40;
};

} // namespace halab::app
