#pragma once

#include "gui/teach/present/caption_panel.h"

#include <QWidget>

namespace halab::app {

/// Fills a scene with a question and its choices, and with a bar for each once the votes are shown. It uses the largest
/// font at which they fit.
class VoteBoard : public QWidget {
public:
    using QWidget::QWidget;

    /// The details stand below the choices.
    void setTexts(SceneTexts texts);
    /// Sets the scene's smallest font, and the width that stays free to the right of the choices.
    void setSizes(qreal fontPixels, int reservedWidth);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Layout {
        qreal em = 1; ///< The font size of the choices.
        QRectF lead = {}, question = {}, details = {};
        QList<QRectF> choices = {};
    };

    Layout layOut(qreal em) const;
    void paintBar(QPainter& painter, const QRectF& label, const SceneTexts::Choice& choice, qreal em) const;

    SceneTexts m_texts;
    qreal m_fontPixels = 1;
    int m_reservedWidth = 0;
};

} // namespace halab::app
