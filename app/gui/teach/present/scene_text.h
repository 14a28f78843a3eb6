#pragma once

#include "common/demo/played_scene.h"

#include <QWidget>

namespace halab::app {

/// Draws the subject of a scene that consists of text: a headline, a list, or the lines of a file. It uses the largest
/// font at which the text fits.
class SceneText : public QWidget {
public:
    using QWidget::QWidget;

    /// `remarks` follow the scene's own text.
    void showScene(const PlayedScene& played, const QStringList& remarks);
    /// Sets the size of the scene's smallest font.
    void setFontPixels(qreal pixels);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Paragraph {
        QString text;
        QString sign = {}; ///< Stands in front of a file's line.
        QString colorName = {}; ///< The semantic colour of a line's background, or of a list's symbol.
        bool isBold = false;
        bool isRemark = false; ///< Is smaller than the headline above it.
    };

    QFont fontOf(const Paragraph& paragraph, int pixels) const;
    QList<QRectF> placeParagraphs(int pixels) const;
    bool fits(int pixels) const;
    void paintMargin(QPainter& painter, const Paragraph& paragraph, const QRectF& box) const;

    lab::SceneSubject m_subject = lab::SceneSubject::Title;
    QList<Paragraph> m_paragraphs;
    qreal m_fontPixels = 1;
};

} // namespace halab::app
